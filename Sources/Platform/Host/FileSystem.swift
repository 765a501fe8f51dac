import NocturneCPlatform

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif
/// File operations whose errors name the path.
package enum FileSystem {
  package static func currentFolder() throws(FileError) -> String {
    let path = FileManager.default.currentDirectoryPath
    if path.isEmpty { throw FileError("read", ".", code: ENOENT) }
    return path
  }

  /// The type of a file system entry.
  package enum Kind: Sendable {
    case file
    case folder
    /// A device, a socket, a pipe, or a link that is not followed.
    case other
  }

  /// The kind of the entry at a path; nil if there is none.
  package static func kind(of path: String, followsLink: Bool = true) -> Kind? {
    var status = stat()
    // Safe: stat writes only to `status`.
    guard unsafe (followsLink ? stat(path, &status) : lstat(path, &status)) == 0 else { return nil }
    switch status.st_mode & S_IFMT {
    case S_IFREG: return .file
    case S_IFDIR: return .folder
    default: return .other
    }
  }

  /// Whether the last part of a path is a symbolic link.
  package static func isLink(_ path: String) -> Bool {
    var status = stat()
    // Safe: lstat writes only to `status`.
    return unsafe lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFLNK
  }

  /// The device and the inode of a file with several names; nil for any other entry.
  package static func hardLinkIdentity(of path: String) -> String? {
    var status = stat()
    // Safe: lstat writes only to `status`.
    guard unsafe lstat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
    return status.st_nlink > 1 ? "\(status.st_dev):\(status.st_ino)" : nil
  }

  /// The absolute path without links; nil if there is no such entry.
  package static func realPath(of path: String) -> String? {
    // Safe: realpath allocates the string, which is copied and then freed.
    guard let resolved = unsafe realpath(path, nil) else { return nil }
    defer { unsafe free(resolved) }  // Safe: nothing else refers to it.
    return unsafe String(cString: resolved)  // Safe: it ends in a null byte.
  }

  /// The time of the last change, in seconds since 1970; nil if the path does not exist.
  package static func modificationTime(of path: String) -> Double? {
    let attributes = try? FileManager.default.attributesOfItem(atPath: path)
    return (attributes?[.modificationDate] as? Date)?.timeIntervalSince1970
  }

  /// The path of standard input.
  package static let standardInput = "/dev/stdin"

  /// Whether a path is standard input, or one that a shell passes for `<(command)`.
  package static func isOwnStream(_ path: String) -> Bool {
    path == standardInput || ["/dev/fd", "/proc/self/fd"].contains(Path.parent(of: path))
  }

  /// Reads a whole file. Throws if it is larger than `limit` bytes.
  ///
  /// Only with `isStream` does it accept a pipe, a device or a file of the kernel.
  package static func content(
    of path: String, limit: Int = 1 << 30, isStream: Bool = false
  ) throws(FileError) -> [UInt8] {
    let content = try FileReader(path, isStream: isStream).read(limit + 1)
    guard content.count <= limit else {
      throw FileError("read", path, reason: "it holds more than \(limit) bytes")
    }
    return content
  }

  /// Reads up to 64 KiB; returns nil at the end of the file.
  static func readChunk(_ descriptor: CInt) throws(SystemError) -> [UInt8]? {
    while true {
      var failure: CInt = 0
      // Safe: read writes at most `buffer.count` bytes.
      let chunk = unsafe [UInt8](unsafeUninitializedCapacity: 1 << 16) { buffer, count in
        let got = unsafe read(descriptor, buffer.baseAddress, buffer.count)
        if got < 0 { failure = errno }
        count = max(0, got)
      }
      if failure == EINTR { continue }
      if failure != 0 { throw SystemError(code: failure) }
      return chunk.isEmpty ? nil : chunk
    }
  }

  /// Creates a folder and its missing parents.
  ///
  /// - Returns: The created folders, outermost first.
  @discardableResult
  package static func makeFolders(_ path: String) throws(FileError) -> [String] {
    let existing = path.isEmpty ? .folder : kind(of: path)
    if existing == .folder { return [] }
    if existing != nil { throw FileError("create", path, code: ENOTDIR) }
    let parents = try makeFolders(Path.parent(of: path))
    do {
      try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
      return parents + [path]
    } catch {
      // Another process may have just created it.
      if kind(of: path) == .folder { return parents }
      throw FileError("create", path, error)
    }
  }

  /// The names in a folder, in byte order, without `.` and `..`.
  package static func entryNames(in folder: String) throws(FileError) -> [String] {
    do {
      return try FileManager.default.contentsOfDirectory(atPath: folder.isEmpty ? "." : folder)
        .sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    } catch {
      throw FileError("read", folder, error)
    }
  }

  /// Removes a file or a folder recursively, if it exists. Links are not followed.
  package static func remove(_ path: String) throws(FileError) {
    do {
      try FileManager.default.removeItem(atPath: path)
    } catch {
      if kind(of: path, followsLink: false) != nil { throw FileError("remove", path, error) }
    }
  }

  /// Calls `fsync` on a folder, so that a rename in it survives a power failure.
  static func synchronise(folder: String) throws(FileError) {
    // Safe: the C call only borrows the path.
    let descriptor = unsafe nocturne_open_read(folder.isEmpty ? "." : folder)
    guard descriptor >= 0 else { throw FileError("write", folder, code: descriptor) }
    defer { close(descriptor) }
    // Some file systems do not support fsync on folders.
    if fsync(descriptor) != 0 && errno != EINVAL && errno != ENOTSUP {
      throw FileError("write", folder, code: errno)
    }
  }

  /// Writes all bytes and calls `fsync`. `path` is used in errors.
  static func writeAndSync(
    _ descriptor: CInt, with bytes: [UInt8], named path: String
  ) throws(FileError) {
    do {
      try writeAll(bytes, to: descriptor)
    } catch {
      throw FileError("write", path, code: error.code)
    }
    if fsync(descriptor) != 0 { throw FileError("write", path, code: errno) }
  }

  /// Writes all bytes, and retries after partial writes.
  package static func writeAll(_ bytes: [UInt8], to descriptor: CInt) throws(SystemError) {
    var written = 0
    while written < bytes.count {
      // Safe: the pointer stays within the array, because `written < bytes.count`.
      let count = unsafe bytes.withUnsafeBytes { buffer in
        unsafe write(descriptor, buffer.baseAddress! + written, buffer.count - written)
      }
      if count < 0 {
        let code = errno
        guard code == EINTR || code == EAGAIN else { throw SystemError(code: code) }
        // A non-blocking pipe is full. Wait for its reader.
        if code == EAGAIN {
          var request = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
          _ = unsafe poll(&request, 1, -1)  // Safe: poll writes only to `request`.
        }
      }
      written += max(0, count)
    }
  }
}

extension FileError {
  /// Converts an error of `FileManager`.
  fileprivate init(_ action: String, _ path: String, _ error: any Error) {
    let cause = (error as? CocoaError)?.underlying as? POSIXError
    self.init(action, path, code: cause?.code.rawValue ?? EIO)
  }
}
