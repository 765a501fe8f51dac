import CPlatform

#if canImport(Darwin)
  import Darwin
#elseif canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#endif

/// A file or a folder under a name of its own, until it is complete.
///
/// A lock holds it, which the system lets go with the process. So what a process leaves that is killed is known, and the next one
/// that writes in the same folder removes it, in another container, too. Process numbers would not do: containers share them.
struct UnfinishedFile {
  /// Where it stands, beside the path that it is for.
  let path: String
  private let descriptor: CInt
  private let target: String

  /// What the name of a complete folder ends with that is about to be put back.
  static let former = "-former"
  private static let mark = ".nocturne.writing-"

  /// Makes an empty one.
  init(for target: String, isFolder: Bool) throws(FileError) {
    self.target = target
    nocturne_allow_time()
    let parent = Path.parent(of: target)
    // The folder is held meanwhile, so that nobody takes for abandoned what is not locked yet.
    // The path is passed as a C string for the call only, as below.
    let gate = unsafe nocturne_open_read(parent.isEmpty ? "." : parent)
    if gate >= 0 { _ = nocturne_hold(gate, 1) }
    defer { if gate >= 0 { close(gate) } }
    try? Self.removeAbandoned(in: parent)
    let number = String(UInt64.random(in: 0 ... .max), radix: 16)
    path = Path.join(parent, Self.mark + number)
    if isFolder {
      try FileSystem.makeFolders(path)
      descriptor = unsafe nocturne_open_read(path)
    } else {
      descriptor = unsafe nocturne_open_new(path)
    }
    guard descriptor >= 0 else { throw FileError("write", target, code: descriptor) }
    // Some file systems know no locks; it is written all the same.
    _ = nocturne_hold(descriptor, 0)
  }

  /// Writes the content of a file, and brings it to the disk.
  func fill(with bytes: [UInt8]) throws(FileError) {
    try FileSystem.fill(descriptor, with: bytes, named: target)
  }

  /// Ends the lock: it has its own name now, or is gone.
  func letGo() { close(descriptor) }

  /// Removes from a folder what processes that were killed have left there.
  static func removeAbandoned(in folder: String) throws(FileError) {
    for name in try FileSystem.names(in: folder) where isUnfinished(name) {
      let path = Path.join(folder, name)
      if FileSystem.kind(of: path) == .other { continue }
      // The path is passed as a C string for the call only.
      let descriptor = unsafe nocturne_open_read(path)
      if descriptor < 0 { continue }
      defer { close(descriptor) }
      if nocturne_hold(descriptor, 0) == 0 { try? FileSystem.remove(path) }
    }
  }

  /// Whether a name is one that we give until something is complete.
  static func isUnfinished(_ name: String) -> Bool {
    name.hasPrefix(mark) && UInt64(name.dropFirst(mark.count), radix: 16) != nil
  }
}
