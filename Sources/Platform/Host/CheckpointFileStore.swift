import NocturneDeterminism

/// Stores a model checker's checkpoint in a folder, with one file per block.
package struct CheckpointFileStore: BlockStore {
  package let folder: String

  package init(folder: String) { self.folder = folder }

  private static let marker = ".nocturne-checkpoint"

  /// The name of a user's file in the folder; nil if the folder is empty or holds a checkpoint.
  package var unrelatedFile: String? {
    let names = (try? FileSystem.entryNames(in: folder)) ?? []
    return names.contains(Self.marker) ? nil : names.first { !TemporaryFile.isTemporaryName($0) }
  }

  package func write(_ bytes: [UInt8], to name: String) throws(BlockStoreError) {
    precondition(Self.isBlockName(name), "a block named \(name)")
    let path = Path.join(folder, name)
    do { try AtomicFile.write(bytes, to: path) } catch { throw .ioFailure(name, error) }
  }

  package func read(_ name: String) throws(BlockStoreError) -> [UInt8] {
    // The name may come from an untrusted file.
    guard Self.isBlockName(name) else { throw .missing(name) }
    return try FileSystem.readBlock(name, in: folder)
  }

  /// Locks the folder, and removes the temporary files of killed processes.
  ///
  /// - Returns: Nil if another process holds the lock.
  package func lock() throws(FileError) -> FolderLock? {
    try FileSystem.makeFolders(folder)
    guard let lock = try FolderLock.acquire(folder, marker: Self.marker) else { return nil }
    for name in try FileSystem.entryNames(in: folder) where TemporaryFile.isTemporaryName(name) {
      try? FileSystem.remove(Path.join(folder, name))
    }
    return lock
  }

  private static func isBlockName(_ name: String) -> Bool {
    !name.isEmpty
      && name.utf8.allSatisfy {
        (0x61...0x7A).contains($0) || (0x30...0x39).contains($0) || $0 == 0x2D
      }
  }
}

extension FileSystem {
  static func readBlock(_ name: String, in folder: String) throws(BlockStoreError) -> [UInt8] {
    let path = Path.join(folder, name)
    guard kind(of: path, followsLink: false) == .file else { throw .missing(name) }
    do { return try content(of: path) } catch { throw .ioFailure(name, error) }
  }
}

extension BlockStoreError {
  static func ioFailure(_ name: String, _ error: FileError) -> Self {
    .ioFailure(name: name, reason: error.description)
  }
}
