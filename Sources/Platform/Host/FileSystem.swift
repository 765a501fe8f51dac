import CPlatform

#if canImport(Darwin)
  import Darwin
#elseif canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#endif

/// File operations whose errors name the path.
public enum FileSystem {
  package static func currentFolder() throws(FileError) -> String {
    // realpath allocates the path, which is copied and freed here.
    guard let path = unsafe realpath(".", nil) else { throw FileError("read", ".", code: errno) }
    defer { unsafe free(path) }
    return unsafe String(cString: path)
  }

  /// The type of a file system entry.
  public enum Kind: Sendable {
    case file
    case folder
    /// A device, a socket, a pipe, or a link that is not followed.
    case other
  }

  /// The kind of the entry at a path; nil if there is none.
  public static func kind(of path: String, followsLink: Bool = true) -> Kind? {
    var status = stat()
    // stat only fills the structure that we own.
    guard unsafe (followsLink ? stat(path, &status) : lstat(path, &status)) == 0 else { return nil }
    switch status.st_mode & S_IFMT {
    case S_IFREG: return .file
    case S_IFDIR: return .folder
    default: return .other
    }
  }

  /// Reads a whole file. Throws if it is larger than `limit` bytes.
  public static func content(
    of path: String, limit: Int = 1 << 30
  ) throws(FileError) -> [UInt8] {
    let content = try beginning(of: path, bytes: limit + 1)
    guard content.count <= limit else {
      throw FileError("read", path, reason: "it holds more than \(limit) bytes")
    }
    return content
  }

  /// Reads at most `bytes` bytes from the start of a file.
  package static func beginning(of path: String, bytes: Int) throws(FileError) -> [UInt8] {
    // The C call only borrows the path.
    let descriptor = unsafe nocturne_open_read(path)
    guard descriptor >= 0 else { throw FileError("read", path, code: descriptor) }
    defer { close(descriptor) }
    var content: [UInt8] = []
    do {
      while content.count < bytes, let chunk = try readChunk(descriptor) { content += chunk }
    } catch {
      throw FileError("read", path, code: error.code)
    }
    return Array(content.prefix(bytes))
  }

  /// Reads up to 64 KiB; returns nil at the end of the file.
  static func readChunk(_ descriptor: CInt) throws(SystemError) -> [UInt8]? {
    while true {
      var failure: CInt = 0
      // read fills at most the capacity of the array's own buffer.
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
  public static func makeFolders(_ path: String) throws(FileError) -> [String] {
    if path.isEmpty || kind(of: path) == .folder { return [] }
    var made = try makeFolders(Path.parent(of: path))
    // The C call only borrows the path.
    if unsafe mkdir(path, 0o777) == 0 {
      made.append(path)
    } else if errno != EEXIST || kind(of: path) != .folder {
      throw FileError("create", path, code: errno == EEXIST ? ENOTDIR : errno)
    }
    return made
  }

  /// The names in a folder, in byte order, without `.` and `..`.
  public static func names(in folder: String) throws(FileError) -> [String] {
    // The stream is closed before we return.
    guard let stream = unsafe opendir(folder.isEmpty ? "." : folder) else {
      throw FileError("read", folder, code: errno)
    }
    defer { unsafe closedir(stream) }  // As above.
    var names: [String] = []
    // The entry belongs to the stream until the next call; its name is copied at once.
    while let entry = unsafe readdir(stream) {
      // d_name is a zero-terminated array inside the entry.
      let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { tuple in
        unsafe tuple.withMemoryRebound(to: CChar.self, capacity: 256) { unsafe String(cString: $0) }
      }
      if name != "." && name != ".." { names.append(name) }
    }
    return names.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
  }

  /// Removes a file or a folder recursively, if it exists. Links are not followed.
  public static func remove(_ path: String) throws(FileError) {
    // The C call only borrows the path.
    if unsafe unlink(path) == 0 || errno == ENOENT { return }
    let reason = errno
    guard reason == EISDIR || reason == EPERM else {
      throw FileError("remove", path, code: reason)
    }
    for name in try names(in: path) { try remove(Path.join(path, name)) }
    // As above.
    if unsafe rmdir(path) != 0 { throw FileError("remove", path, code: errno) }
  }

  /// Calls `fsync` on a folder, so that a rename in it survives a power failure.
  static func synchronise(folder: String) throws(FileError) {
    // The C call only borrows the path.
    let descriptor = unsafe nocturne_open_read(folder.isEmpty ? "." : folder)
    guard descriptor >= 0 else { throw FileError("write", folder, code: descriptor) }
    defer { close(descriptor) }
    // Some file systems do not support fsync on folders.
    if fsync(descriptor) != 0 && errno != EINVAL && errno != ENOTSUP {
      throw FileError("write", folder, code: errno)
    }
  }

  /// Writes all bytes and calls `fsync`. `path` is used in errors.
  static func fill(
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
      // The pointer stays within the array: written < count.
      let count = unsafe bytes.withUnsafeBytes { buffer in
        unsafe write(descriptor, buffer.baseAddress! + written, buffer.count - written)
      }
      if count < 0 {
        let code = errno
        guard code == EINTR || code == EAGAIN else { throw SystemError(code: code) }
        // A non-blocking pipe is full. Wait for its reader.
        if code == EAGAIN {
          var request = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
          _ = unsafe poll(&request, 1, -1)  // poll writes only to `request`.
        }
      }
      written += max(0, count)
    }
  }
}
