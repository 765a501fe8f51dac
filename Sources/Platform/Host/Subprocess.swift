import NocturneCPlatform

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif
/// A child process with captured output, empty input and the environment of this process.
package struct Subprocess: Sendable {
  /// The absolute path of the program.
  package let executable: String
  package let arguments: [String]

  package init(executable: String, arguments: [String]) {
    self.executable = executable
    self.arguments = arguments
  }

  /// The status and the output of a finished process.
  package struct Outcome: Sendable {
    /// The exit code, or 128 plus the number of the fatal signal.
    package let exitCode: Int
    package let output: [UInt8]
    package let errors: [UInt8]

    package var outputText: String { String(decoding: output, as: UTF8.self) }
    package var errorText: String { String(decoding: errors, as: UTF8.self) }
  }

  /// The absolute path of the running program.
  package static func ownExecutable() throws(FileError) -> String {
    var buffer = [CChar](repeating: 0, count: 4096)
    // Safe: the call writes at most `buffer.count` bytes, including the final zero.
    let length = unsafe nocturne_executable_path(&buffer, buffer.count)
    guard length >= 0 else { throw FileError("read", "own path", code: length) }
    return String(decoding: buffer.prefix(Int(length)).map(UInt8.init(bitPattern:)), as: UTF8.self)
  }

  /// Runs the process to its end.
  ///
  /// - Throws: ``FileError`` when it cannot be started or its output cannot be read.
  package func run() throws(FileError) -> Outcome {
    let output = try Pipe(executable)
    defer { output.closeBothEnds() }
    let errors = try Pipe(executable)
    defer { errors.closeBothEnds() }
    let child = try spawn(output: output.writing, errors: errors.writing)
    output.closeWriteEnd()
    errors.closeWriteEnd()
    let read = readOutputAndErrors(output.reading, errors.reading)
    guard let exitCode = Self.wait(for: child) else {
      throw FileError("run", executable, code: errno)
    }
    if read.failure != 0 { throw FileError("run", executable, code: read.failure) }
    return Outcome(exitCode: Int(exitCode), output: read.output, errors: read.errors)
  }

  /// The value of an environment variable; nil if it is unset or empty.
  package static func environmentVariable(_ name: String) -> String? {
    ProcessInfo.processInfo.environment[name].flatMap { $0.isEmpty ? nil : $0 }
  }

  /// Waits for a child, and returns its exit code or 128 plus its signal; nil after an error.
  package static func wait(for child: pid_t) -> CInt? {
    var status: CInt = 0
    // Safe: waitpid writes only to `status`.
    while unsafe waitpid(child, &status, 0) < 0 {
      if errno != EINTR { return nil }
    }
    return nocturne_exit_code(status)
  }

  /// Starts the process. By default it inherits the standard streams.
  package func spawn(output: CInt = -1, errors: CInt = -1) throws(FileError) -> pid_t {
    // Safe: this `argv` is null-terminated, and its strings are freed only on return.
    var words = unsafe ([executable] + arguments).map { unsafe strdup($0) } + [nil]
    defer { unsafe words.forEach { unsafe free($0) } }  // Safe: each string came from strdup.
    var child: pid_t = 0
    // Safe: the strings outlive the call, and the child gets its own copy.
    let code = unsafe nocturne_spawn(executable, &words, output, errors, &child)
    guard code == 0 else { throw FileError("run", executable, code: code) }
    return child
  }

  /// Reads both pipes as they fill, so that neither blocks the child.
  private func readOutputAndErrors(
    _ output: CInt, _ errors: CInt
  ) -> (output: [UInt8], errors: [UInt8], failure: CInt) {
    var bytes: [[UInt8]] = [[], []]
    var pipes = [output, errors].map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
    do throws(SystemError) {
      while pipes.contains(where: { $0.fd >= 0 }) {
        // Safe: poll writes only to the two entries. It skips a descriptor of -1.
        while unsafe poll(&pipes, 2, -1) < 0 {
          if errno != EINTR { throw SystemError(code: errno) }
        }
        for index in pipes.indices where pipes[index].revents != 0 {
          let chunk = try FileSystem.readChunk(pipes[index].fd)
          if let chunk { bytes[index] += chunk } else { pipes[index].fd = -1 }
        }
      }
    } catch {
      return (bytes[0], bytes[1], error.code)
    }
    return (bytes[0], bytes[1], 0)
  }
}

/// Both ends of a pipe.
final class Pipe {
  let reading: CInt
  private(set) var writing: CInt

  init(_ purpose: String) throws(FileError) {
    var ends: [CInt] = [0, 0]
    // Safe: the call writes exactly two descriptors.
    let code = unsafe nocturne_pipe(&ends)
    guard code == 0 else { throw FileError("run", purpose, code: code) }
    reading = ends[0]
    writing = ends[1]
  }

  /// The reader sees the end of the file only after every write end is closed.
  func closeWriteEnd() {
    if writing >= 0 { close(writing) }
    writing = -1
  }

  /// Reads zero-terminated strings until all writers have exited, and closes the pipe.
  func drainMessages() -> [String] {
    closeWriteEnd()
    defer { closeBothEnds() }
    var bytes: [UInt8] = []
    while let chunk = try? FileSystem.readChunk(reading) { bytes += chunk }
    return bytes.split(separator: 0, omittingEmptySubsequences: false).dropLast()
      .map { String(decoding: $0, as: UTF8.self) }
  }

  func closeBothEnds() {
    closeWriteEnd()
    close(reading)
  }
}
