import FoundationEssentials

@testable import NocturneHost

/// A folder that is gone after the test.
struct TemporaryFolder: ~Copyable {
  let path: String

  init() throws {
    path = Path.join(
      FileManager.default.temporaryDirectory.path, "nocturne-test-\(UUID().uuidString)")
    try FileSystem.makeFolders(path)
  }

  deinit { try? FileSystem.remove(path) }
}
