import NocturneDeterminism
import FoundationEssentials
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Blocks in a folder")
struct FolderBlocksTests {
  @Test("Blocks are read back, and names cannot escape the folder")
  func keep() throws {
    let folder = Path.join(
      FileManager.default.temporaryDirectory.path, "nocturne-blocks-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(atPath: folder) }
    let blocks = CheckpointFileStore(folder: Path.join(folder, "inner"))
    #expect(throws: BlockStoreError.missing("head")) { try blocks.read("head") }
    try blocks.write([1, 2, 3], to: "head")
    try blocks.write([], to: "visited-0-1")
    #expect(try blocks.read("head") == [1, 2, 3])
    #expect(try blocks.read("visited-0-1") == [])
    try blocks.write([4], to: "head")
    #expect(try CheckpointFileStore(folder: blocks.folder).read("head") == [4])
    try CheckpointFileStore(folder: folder).write([5], to: "secret")
    for name in ["../secret", "", ".", "..", "a/b", "Ä"] {
      #expect(throws: BlockStoreError.missing(name)) { try blocks.read(name) }
    }
    let full = CheckpointFileStore(folder: Path.join(blocks.folder, "head"))
    #expect(throws: BlockStoreError.self) { try full.write([6], to: "block") }
  }
}
