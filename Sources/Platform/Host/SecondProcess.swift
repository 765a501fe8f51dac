import NocturneCPlatform

/// A new process of this program, which gets a task as bytes and answers in lines.
///
/// Both travel in a file without a name, because the code of a node may print.
package struct SecondProcess {
  /// Names the descriptor of the file.
  private static let variable = "NOCTURNE_SECOND_PROCESS"

  /// The task of this process.
  package let task: [UInt8]
  private let descriptor: CInt

  /// Returns nil unless ``perform(_:)`` has started this process.
  package init?() {
    guard let descriptor = Subprocess.environmentVariable(Self.variable).flatMap({ CInt($0) })
    else { return nil }
    self.descriptor = descriptor
    task = Self.read(descriptor, from: 0)
  }

  package func answer(_ line: String) {
    try? FileSystem.writeAll(Array(line.utf8) + [0x0A], to: descriptor)
  }

  /// Ends this process after so much further CPU time. Its answers until then count.
  package func limitCPUTime(microseconds: UInt64) { nocturne_limit_cpu_time(microseconds) }

  /// Starts a second process, and waits for it. Call it only while no other thread is at work.
  ///
  /// - Returns: Its answers, and its standard error if it has failed; nil if it cannot start.
  package static func perform(_ task: [UInt8]) -> (answers: [String], failure: String?)? {
    let descriptor = nocturne_open_anonymous()
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    // Safe: both calls only borrow their strings, and no other thread reads the environment.
    unsafe setenv(variable, "\(descriptor)", 1)
    defer { unsafe unsetenv(variable) }
    // The code before `Command.main` may read the arguments.
    let arguments = Array(CommandLine.arguments.dropFirst())
    guard (try? FileSystem.writeAll(task, to: descriptor)) != nil,
      let outcome = try? Subprocess(executable: Subprocess.ownExecutable(), arguments: arguments)
        .run()
    else { return nil }
    let lines = read(descriptor, from: task.count)
      .split(separator: 0x0A, omittingEmptySubsequences: false).dropLast()
    return (
      lines.map { String(decoding: $0, as: UTF8.self) },
      [0, 128 + Int(SIGPROF)].contains(outcome.exitCode) ? nil : outcome.errorText
    )
  }

  private static func read(_ descriptor: CInt, from offset: Int) -> [UInt8] {
    lseek(descriptor, off_t(offset), SEEK_SET)
    var bytes: [UInt8] = []
    while let chunk = try? FileSystem.readChunk(descriptor) { bytes += chunk }
    return bytes
  }
}
