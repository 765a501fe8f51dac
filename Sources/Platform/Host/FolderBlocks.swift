import CPlatform
public import Determinism

#if canImport(Darwin)
  import Darwin
#elseif canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#endif

/// Keeps blocks as files of a folder, in which an empty file says that the others are ours.
public struct FolderBlocks: BlockStore {
  /// The folder, made when the first block is kept.
  public let folder: String

  /// Blocks in a folder.
  public init(folder: String) { self.folder = folder }

  private static let mark = ".nocturne-checkpoint"

  /// Keeps other processes from writing to a folder, until it is let go or the process ends.
  package struct Hold {
    fileprivate let descriptor: CInt

    package func letGo() { close(descriptor) }
  }

  /// A file in the folder that is none of ours; nil if there is none.
  package var foreign: String? {
    let names = (try? FileSystem.names(in: folder)) ?? []
    return names.contains(Self.mark) ? nil : names.first { !UnfinishedFile.isUnfinished($0) }
  }

  /// Keeps bytes in the file of that name, whole or not at all.
  public func write(_ bytes: [UInt8], to name: String) throws(BlockStoreError) {
    precondition(Self.isName(name), "a block named \(name)")
    do throws(FileError) {
      try AtomicFile.write(bytes, to: Path.join(folder, name))
    } catch {
      throw .refused(name: name, reason: error.description)
    }
  }

  /// The bytes of the file of that name.
  public func read(_ name: String) throws(BlockStoreError) -> [UInt8] {
    // Names may come from a file that someone else wrote.
    guard Self.isName(name), FileSystem.kind(of: Path.join(folder, name)) == .file else {
      throw .missing(name)
    }
    do throws(FileError) {
      return try FileSystem.content(of: Path.join(folder, name))
    } catch {
      throw .refused(name: name, reason: error.description)
    }
  }

  /// Takes the folder for this process, and removes what others that were killed have not written to the end.
  ///
  /// - Returns: What keeps others out; nil if another process has it.
  package func take() throws(FileError) -> Hold? {
    try FileSystem.makeFolders(folder)
    // The path is passed as a C string for the call only.
    let descriptor = unsafe nocturne_open_held(Path.join(folder, Self.mark))
    if descriptor == -EWOULDBLOCK { return nil }
    if descriptor < 0 { throw FileError("write", folder, code: descriptor) }
    try UnfinishedFile.removeAbandoned(in: folder)
    return Hold(descriptor: descriptor)
  }

  private static func isName(_ name: String) -> Bool {
    !name.isEmpty
      && name.utf8.allSatisfy {
        (0x61...0x7A).contains($0) || (0x30...0x39).contains($0) || $0 == 0x2D
      }
  }
}
