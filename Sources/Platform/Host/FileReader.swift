import NocturneCPlatform

/// Reads a file from its start, piece by piece.
package final class FileReader {
  private let path: String
  private let descriptor: CInt
  private var buffered: ArraySlice<UInt8> = []

  /// Opens a regular file. Anything else could block, or show the state of this process.
  ///
  /// Set `isStream` if the user has asked for a pipe or a device.
  package init(_ path: String, isStream: Bool = false) throws(FileError) {
    if !isStream, let kind = FileSystem.kind(of: path) {
      if kind == .folder { throw FileError("read", path, code: EISDIR) }
      // The kernel's files pass for regular ones.
      let real = FileSystem.realPath(of: path) ?? path
      if kind == .other || ["/proc/", "/sys/"].contains(where: { real.utf8.starts(with: $0.utf8) })
      {
        throw FileError("read", path, reason: "it is not a regular file")
      }
    }
    // Standard input may be a socket, which no path opens. Safe: the C call only borrows the path.
    let descriptor = unsafe path == FileSystem.standardInput ? dup(0) : nocturne_open_read(path)
    guard descriptor >= 0 else { throw FileError("read", path, code: descriptor) }
    self.path = path
    self.descriptor = descriptor
  }

  deinit { close(descriptor) }

  /// Returns the next `count` bytes; fewer at the end of the file.
  package func read(_ count: Int) throws(FileError) -> [UInt8] {
    var bytes: [UInt8] = []
    while bytes.count < count {
      if buffered.isEmpty {
        do { buffered = try FileSystem.readChunk(descriptor)?[...] ?? [] } catch {
          throw FileError("read", path, code: error.code)
        }
        if buffered.isEmpty { break }
      }
      let piece = buffered.prefix(count - bytes.count)
      bytes += piece
      buffered = buffered.dropFirst(piece.count)
    }
    return bytes
  }
}
