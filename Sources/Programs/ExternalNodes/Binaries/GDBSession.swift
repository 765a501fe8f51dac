import NocturneHost
import NocturneKit
import NocturneOutcomes
import Synchronization

/// gdb on this command's terminal, connected to the kernel of one node.
final class GDBSession {
  /// A person has the program, for as long as they like.
  static let timeoutMilliseconds: UInt64 = 1 << 40

  /// A call of a function needs all registers restored, which the kernel's server cannot do.
  private static let settings: [String] = [
    "sysroot /", "debuginfod enabled off", "remotetimeout 600", "can-use-hw-watchpoints 0",
    "may-call-functions off",
  ]

  private let folder: String
  private var gdb: pid_t?

  /// Returns when gdb lets the program go on.
  init(_ kernel: LineProcess) throws(ChildFailure) {
    func fail(_ reason: String) -> ChildFailure {
      ChildFailure(.invalid, "your program cannot be debugged: \(reason)")
    }
    func ask(_ line: JSON) -> Bool {
      let answer = try? kernel.exchange(
        line.bytes + [0x0A], timeoutMicroseconds: Self.timeoutMilliseconds * 1_000)
      return answer == Array("true".utf8)
    }
    guard
      (try? Subprocess(executable: "/usr/bin/env", arguments: ["gdb", "--version"]).run())?.exitCode
        == 0
    else { throw fail("gdb is not on the PATH") }
    // Only this user may enter the folder, because the socket gives the program's memory away.
    var name: [CChar] = Array("/tmp/nocturne-gdb-XXXXXX".utf8CString)
    // Safe: the call changes only the last letters of the name.
    guard unsafe mkdtemp(&name) != nil else { throw fail("there is no room for a socket in /tmp") }
    folder = String(decoding: name.dropLast().map(UInt8.init(bitPattern:)), as: UTF8.self)
    defer { try? FileSystem.remove(folder) }
    guard ask(JSON(object: [("debug", JSON(folder + "/socket"))])) else {
      throw fail("its process has ended")
    }
    let words: [String] =
      ["gdb", "-q"] + Self.settings.flatMap { ["-iex", "set " + $0] } + [
        "-ex", "target remote \(folder)/socket",
      ]
    gdb = try? Subprocess(executable: "/usr/bin/env", arguments: words).spawn()
    // The terminal sends Ctrl-C to this process too, but it is meant for gdb.
    signal(SIGINT, SIG_IGN)
    guard gdb != nil, ask(JSON(true)) else { throw fail("gdb has not connected") }
  }

  /// Returns a test of whether an exchange that begins now has been too long without gdb.
  func watch(forMilliseconds limit: UInt64) -> () -> Bool {
    _ = isRunning()  // Short exchanges never make the test.
    var lastSeen: UInt64 = ProcessClock.elapsedMicroseconds
    return {
      let now: UInt64 = ProcessClock.elapsedMicroseconds
      if self.isRunning() { lastSeen = now }
      return now - lastSeen > limit * 1_000
    }
  }

  private func isRunning() -> Bool {
    guard let process = gdb else { return false }
    if waitpid(process, nil, WNOHANG) == 0 { return true }
    gdb = nil
    signal(SIGINT, SIG_DFL)
    return false
  }

  /// Waits until the person leaves gdb.
  func awaitEnd() { _ = gdb.take().map(Subprocess.wait) }
}

extension Session {
  /// Makes a run, and gives a binary to gdb after the step that the request names.
  func debugging<Value>(_ request: RunRequest, run: (RunRequest) -> Value) -> Value {
    guard let (step, node) = request.debugStop else { return run(request) }
    let hasStopped: Atomic<Bool> = Atomic(false)
    let stop: @Sendable () -> Void = {
      if !hasStopped.exchange(true, ordering: .relaxed) { self.debug(node) }
    }
    var watched: RunRequest = request
    watched.captured = step + 1..<step + 2
    watched.onEvent = { _ in stop() }
    // A failure's step is the last one.
    defer { stop() }
    return run(watched)
  }
}
