import NocturneKit
import NocturneOutcomes

/// A file or a folder that the kernel has made up. It keeps what it had when it was opened.
final class MadeUpFile: SeekableFile {
  private var ownStatus: FileStatus
  private let text: Bytes
  private let names: [String]

  init(
    _ path: String, _ status: FileStatus, text: String = "", names: [String] = [], _ kernel: Kernel
  ) {
    ownStatus = status
    ownStatus.inode = path.inode
    self.text = text.guestBytes
    self.names = names
    super.init(path, flags: O_RDONLY, kernel)
  }

  override func status() -> FileStatus { ownStatus }

  override func reopened(flags: Int) throws(Errno) -> OpenFile {
    try kernel.open(kernel.locate(path, in: AT_FDCWD), flags: flags)
  }

  override func read(_ count: Int, at offset: Int) throws(Errno) -> Bytes {
    guard ownStatus.kind != .folder else { throw .eisdir }
    return Bytes(text.dropFirst(offset).prefix(count))
  }

  override func entries() throws(Errno) -> [Entry] {
    guard ownStatus.kind == .folder else { throw .enotdir }
    return names.map { Entry(name: $0, inode: (path + "/" + $0).inode) }
  }
}

extension String {
  /// The inode of a file that is known only by this path.
  var inode: Int { 1 << 32 + Int(Fingerprint.hash64(Bytes(utf8), seed: 0) >> 17) }
}

extension [String] {
  /// The names in a folder that lead towards these paths.
  func names(below folder: String) -> [String] {
    let prefix: String = folder == "/" ? "/" : folder + "/"
    return filter { $0.utf8.starts(with: prefix.utf8) }
      .compactMap { String($0.dropFirst(prefix.count)).pathNames.first }.withoutDuplicates
  }
}
