import NocturneCPlatform
import NocturneDeterminism

/// Stores the blocks that a search spills to disk, in a locked folder.
///
/// The next user of the folder removes the blocks of a killed process. Files are not synced,
/// because they need not survive a power failure.
package final class SpillFileStore: ScratchStore {
  /// An error from opening the folder.
  package enum OpenError: Error, Hashable, Sendable {
    /// Another process holds the lock.
    case taken
    /// The folder contains an unrelated file.
    case occupied(name: String)
    case file(FileError)
  }

  package let folder: String
  /// The folders that `init` created, outermost first.
  private let created: [String]
  private let lock: FolderLock

  private static let marker = ".nocturne-spill"

  /// Creates and locks the folder, and removes stale blocks.
  package init(folder: String) throws(OpenError) {
    self.folder = folder
    let names: [String]
    do throws(FileError) {
      created = try FileSystem.makeFolders(folder)
      names = try FileSystem.entryNames(in: folder).filter { !FolderLock.isClaim($0) }
    } catch {
      throw .file(error)
    }
    // A folder without our marker file was never used for spilling, so its files are the user's.
    let isMarked = names.contains(Self.marker)
    if let name = names.first(where: { $0 != Self.marker && !(isMarked && Self.isBlockName($0)) }) {
      throw .occupied(name: name)
    }
    let acquired: FolderLock?
    do { acquired = try FolderLock.acquire(folder, marker: Self.marker) } catch {
      throw .file(error)
    }
    guard let acquired else { throw .taken }
    lock = acquired
    do throws(FileError) {
      for name in names where Self.isBlockName(name) {
        try FileSystem.remove(Path.join(folder, name))
      }
    } catch {
      acquired.unlock()
      throw .file(error)
    }
  }

  package func write(_ bytes: [UInt8], to name: String) throws(BlockStoreError) {
    precondition(Self.isBlockName(name), "a block named \(name)")
    let path = Path.join(folder, name)
    // Safe: the C call only borrows the path.
    let file = unsafe nocturne_open_new(path)
    guard file >= 0 else { throw .ioFailure(name, FileError("write", path, code: file)) }
    defer { closeDescriptor(file) }
    do { try FileSystem.writeAll(bytes, to: file) } catch {
      throw .ioFailure(name, FileError("write", path, code: error.code))
    }
  }

  package func read(_ name: String) throws(BlockStoreError) -> [UInt8] {
    guard Self.isBlockName(name) else { throw .missing(name) }
    return try FileSystem.readBlock(name, in: folder)
  }

  package func remove(_ name: String) throws(BlockStoreError) {
    do { try FileSystem.remove(Path.join(folder, name)) } catch { throw .ioFailure(name, error) }
  }

  /// Removes the blocks and the created folders, and ignores errors. Call it once.
  package func close() {
    for name in (try? FileSystem.entryNames(in: folder)) ?? [] where Self.isBlockName(name) {
      try? FileSystem.remove(Path.join(folder, name))
    }
    try? FileSystem.remove(Path.join(folder, Self.marker))
    lock.unlock()
    // Safe: rmdir only borrows the path. It keeps a folder that another process has filled.
    for folder in created.reversed() { unsafe rmdir(folder) }
  }

  /// Whether `name` has the form `block-123`.
  private static func isBlockName(_ name: String) -> Bool {
    let prefix = "block-"
    return name.hasPrefix(prefix) && !name.dropFirst(prefix.count).isEmpty
      && name.utf8.dropFirst(prefix.utf8.count).allSatisfy { (0x30...0x39).contains($0) }
  }
}

/// Calls the C library's `close`, which the method of the same name hides.
private func closeDescriptor(_ descriptor: CInt) { close(descriptor) }
