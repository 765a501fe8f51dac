import NocturneCPlatform

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// A child process that answers each line of input with one line of output. Not thread-safe.
///
/// The child's process group is killed when this object is freed, or when this process dies.
package final class LineProcess {
  /// The reason why no line arrived.
  package enum Failure: Error {
    /// The child's exit code, or its negated signal. Nil if it only closed its output.
    case ended(code: Int?)
    case timedOut(afterMicroseconds: UInt64)
    case lineTooLong
    case logTooLong
  }

  /// The maximum length of a line of output.
  package static let maxLineBytes = 16 << 20
  private static let maxErrorBytes = 16_384
  /// The most standard error that one exchange may have.
  package static let maxLogBytes = 256 << 20

  /// The end of what the child has written to its standard error.
  package private(set) var errorTail: [UInt8] = []
  /// All that it has written there during the last exchange.
  package private(set) var recentErrors: [UInt8] = []

  /// This side keeps both ends of `input` open, so that a write to a dead child raises no SIGPIPE.
  private let input: Pipe
  private let output: Pipe
  private let errors: Pipe
  /// A small shell, the keeper, leads the process group. It kills the group when this pipe closes.
  private let lifeline: Pipe
  private var keeper: pid_t = 0
  package private(set) var child: pid_t = 0
  private var exitCode: Int?
  private var isErrorOpen = true
  private var isSharingProcessor = false
  private var exchangeCount = 0
  /// The output that `exchange` has not returned yet.
  private var received: [UInt8] = []
  private var buffer = [UInt8](repeating: 0, count: 1 << 16)

  /// Starts a program, without a shell.
  ///
  /// - Parameter words: The program, which is looked up on the PATH, and its arguments.
  /// - Parameter variables: They are added to this process's environment, or replace a part of it.
  /// - Precondition: `words` is not empty.
  package init(_ words: [String], variables: [String: String]) throws(FileError) {
    input = try Pipe(words[0])
    output = try Pipe(words[0])
    errors = try Pipe(words[0])
    lifeline = try Pipe(words[0])
    let script = ["/bin/sh", "-c", "exec >&- 2>&-; read line; kill -s KILL 0"]
    keeper = try Self.spawn(script, [:], Array(repeating: lifeline.reading, count: 3), group: 0)
    let environment = ProcessInfo.processInfo.environment.merging(variables) { _, new in new }
      .merging(Installation.pythonEnvironment) { _, extended in extended }
    child = try Self.spawn(
      words, environment, [input.reading, output.writing, errors.writing], group: keeper)
    output.closeWriteEnd()
    errors.closeWriteEnd()
    nocturne_set_nonblocking(input.writing)
  }

  deinit {
    input.closeWriteEnd()
    // Let the child end by itself, so that it can write its coverage or profile.
    if child > 0 { _ = waitForExit(microseconds: 500_000) }
    terminate()
    for pipe in [input, output, errors, lifeline] { pipe.closeBothEnds() }
  }

  /// Closes the child's input, which asks it to end.
  package func closeInput() { input.closeWriteEnd() }

  /// Sends SIGQUIT, on which some runtimes write their stacks, and waits a moment for the end.
  package func quit() {
    if exitCode == nil { kill(child, SIGQUIT) }
    _ = waitForExit(microseconds: 1_000_000)
  }

  /// Kills the child and its descendants.
  package func terminate() {
    guard keeper > 0 else { return }
    kill(-keeper, SIGKILL)
    if child > 0, exitCode == nil {
      kill(child, SIGKILL)  // It may have left the group.
      exitCode = Int(Subprocess.wait(for: child) ?? 0)
    }
    // Besides the keeper, these are the child's orphans, if this process has adopted them.
    while Subprocess.wait(for: -keeper) != nil {}
    keeper = 0
  }

  /// Runs `body` with this thread and the child on one processor. `body` must start no thread.
  ///
  /// The two take turns, and to wake an idle processor costs several times as much as an exchange.
  package func sharingProcessor<Value>(_ body: () -> Value) -> Value {
    if isSharingProcessor { return body() }
    isSharingProcessor = true
    bindToProcessor()
    defer {
      isSharingProcessor = false
      nocturne_release_processor()
    }
    return body()
  }

  private func bindToProcessor() {
    // The number of a child that has ended may belong to another process.
    if isSharingProcessor, exitCode == nil { nocturne_share_processor(child) }
  }

  /// Writes `line`, which is empty or ends in a newline. Returns the next line without its newline.
  /// Once `shouldStop` is true, the timeout is half a second.
  package func exchange(
    _ line: [UInt8], timeoutMicroseconds: UInt64, shouldStop: () -> Bool = { false }
  ) throws(Failure) -> [UInt8] {
    recentErrors = []
    exchangeCount += 1
    // Now and then, the system may move this thread to a processor with less work.
    let mayMove = isSharingProcessor && exchangeCount.isMultiple(of: 512)
    if mayMove { nocturne_release_processor() }
    defer { if mayMove { bindToProcessor() } }
    var written = 0
    var searched = 0
    var waited = UInt64(0)
    while true {
      if written < line.count { written += writeSome(line[written...]) }
      if let end = received[searched...].firstIndex(of: 0x0A) {
        defer { received.removeFirst(end + 1) }
        return Array(received[..<end])
      }
      searched = received.count
      guard received.count <= Self.maxLineBytes else { throw .lineTooLong }
      if waited >= timeoutMicroseconds || waited >= 500_000 && shouldStop() {
        throw .timedOut(afterMicroseconds: min(waited, timeoutMicroseconds))
      }
      let start = ProcessClock.elapsedMicroseconds
      let ready = waitForPipes(isWriting: written < line.count)
      // A long gap means that this process was suspended, which is not the child's fault.
      waited += min(ProcessClock.elapsedMicroseconds - start, 200_000) + 1
      if ready.errors { readErrors() }
      guard recentErrors.count <= Self.maxLogBytes else { throw .logTooLong }
      if ready.output {
        let count = readSome(from: output.reading)
        if count == 0 { throw .ended(code: waitForExit(microseconds: 1_000_000)) }
        received += buffer[..<count]
      } else if !ready.errors, let code = waitForExit(microseconds: 0) {
        // The child has exited. A descendant may hold the output open, so do not wait for EOF.
        if !waitForPipes(isWriting: false, milliseconds: 0).output { throw .ended(code: code) }
      }
    }
  }

  private func waitForPipes(isWriting: Bool, milliseconds: CInt = 100) -> (
    output: Bool, errors: Bool
  ) {
    var pipes = [
      pollfd(fd: output.reading, events: Int16(POLLIN), revents: 0),
      pollfd(fd: isErrorOpen ? errors.reading : -1, events: Int16(POLLIN), revents: 0),
      pollfd(fd: isWriting ? input.writing : -1, events: Int16(POLLOUT), revents: 0),
    ]
    // Safe: poll writes only to the three entries. It skips a descriptor of -1.
    guard unsafe poll(&pipes, 3, milliseconds) > 0 else { return (false, false) }
    return (pipes[0].revents != 0, pipes[1].revents != 0)
  }

  private func writeSome(_ bytes: ArraySlice<UInt8>) -> Int {
    // Safe: write only reads the slice.
    max(0, unsafe bytes.withUnsafeBytes { unsafe write(input.writing, $0.baseAddress, $0.count) })
  }

  /// Reads from a pipe that is ready. Returns 0 at its end.
  private func readSome(from descriptor: CInt) -> Int {
    let capacity = buffer.count
    // Safe: read writes at most `capacity` bytes.
    return max(0, unsafe read(descriptor, &buffer, capacity))
  }

  private func readErrors() {
    let count = readSome(from: errors.reading)
    isErrorOpen = count > 0
    if recentErrors.count <= Self.maxLogBytes { recentErrors += buffer[..<count] }
    errorTail += buffer[..<count]
    errorTail.removeFirst(max(errorTail.count - Self.maxErrorBytes, 0))
  }

  /// Returns the child's exit code; nil if it still runs after this time.
  package func waitForExit(microseconds: UInt64) -> Int? {
    let deadline = ProcessClock.elapsedMicroseconds + microseconds
    repeat {
      var status: CInt = 0
      // Safe: waitpid writes only to `status`.
      if exitCode == nil, unsafe waitpid(child, &status, WNOHANG) == child {
        exitCode = status & 0x7F == 0 ? Int(status >> 8 & 0xFF) : -Int(status & 0x7F)
      }
      if waitForPipes(isWriting: false, milliseconds: 0).errors { readErrors() }
      if exitCode == nil, microseconds > 0 { usleep(500) }
    } while exitCode == nil && ProcessClock.elapsedMicroseconds < deadline
    return exitCode
  }

  private static func spawn(
    _ words: [String], _ environment: [String: String], _ streams: [CInt], group: pid_t
  ) throws(FileError) -> pid_t {
    // Safe: both lists are null-terminated, and their strings are freed only on return.
    let arguments = unsafe words.map { unsafe strdup($0) } + [nil]
    let variables = unsafe environment.map { unsafe strdup("\($0)=\($1)") } + [nil]
    defer { unsafe (arguments + variables).forEach { unsafe free($0) } }  // Safe: as above.
    var child: pid_t = 0
    // Safe: the lists outlive the call, and the child gets its own copy.
    let code = unsafe nocturne_spawn_in_group(arguments, variables, streams, group, &child)
    guard code == 0 else { throw FileError("start", words[0], code: code) }
    return child
  }
}
