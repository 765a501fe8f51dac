import NocturneCPlatform
import Synchronization

/// Survives traps by running the whole command in a child process.
///
/// Swift cannot recover from a trap. So the worker reports the label of the piece of work that
/// trapped (see ``Traps``) and dies. Its supervisor starts the command again, and the new worker
/// skips that piece. Commands are deterministic, so all other results stay the same.
package enum WorkerProcess {
  /// Passes the supervisor's state to a worker. Users set it to `off` for a debugger or profiler.
  private static let variable = "NOCTURNE_WORKER"
  private static let separator = "\u{1F}"
  /// One restart is normal, because the second worker finds further traps in forked children.
  private static let maxRestarts = 100
  /// The worker's pipe to its supervisor, and the number of writes that earlier workers have made.
  private static let output = Mutex<(pipe: CInt, writesToSkip: Int)?>(nil)

  /// Whether a supervisor started this process. Valid only before `supervise`.
  package static var hasSupervisor: Bool { supervisorState.count >= 3 }

  /// Whether this process performs its own command line, so that it can start itself again.
  package static var isWorker: Bool { output.withLock { $0 != nil } }

  private static var supervisorState: [String] {
    Subprocess.environmentVariable(variable)?.split(separator: separator).map(String.init) ?? []
  }

  /// Starts workers with this program's arguments, until a worker ends without a trap.
  ///
  /// Returns the last worker's exit code, or nil if this process must perform the command: inside
  /// a worker, and also if no worker can be started.
  ///
  /// - Parameters:
  ///   - backtrace: Whether a worker that traps prints a short backtrace.
  ///   - onTrap: Receives the label of each trap, before the restart.
  package static func supervise(backtrace: Bool, onTrap: (String) -> Void) -> Int32? {
    if supervisorState == ["off"] || attachToSupervisor(backtrace: backtrace) { return nil }
    let style = "interactive=no,threads=crashed,registers=none,images=none,limit=12,top=0"
    if backtrace { unsafe setenv("SWIFT_BACKTRACE", style, 0) }  // Safe: setenv copies strings.
    // Gives each set the same order in every worker. Safe: setenv copies strings.
    unsafe setenv("SWIFT_DETERMINISTIC_HASHING", "1", 1)
    signal(SIGCHLD, SIG_DFL)  // An inherited SIG_IGN would discard the worker's exit code.
    var trapped = [String]()
    var writes = 0
    for _ in 0...maxRestarts {
      guard let (exitCode, messages) = runWorker(trapped: trapped, writesToSkip: writes) else {
        if trapped.isEmpty { return nil }
        break
      }
      guard let label = messages.first(where: { !$0.isEmpty }) else {
        if exitCode > 128, Interrupt.isRequested {
          // A shell stops its script only if the command died of the signal.
          signal(nocturne_interrupted(), SIG_DFL)
          raise(nocturne_interrupted())
        }
        return exitCode
      }
      onTrap(label)
      if Interrupt.isRequested { break }
      trapped.append(label)
      writes += messages.count(where: \.isEmpty)
    }
    return EXIT_FAILURE
  }

  /// Counts one write to standard output. Returns false if the text was printed before a restart.
  package static func registerWriteIfNew() -> Bool {
    output.withLock { output in
      guard let (pipe, writesToSkip) = output else { return true }
      output?.writesToSkip -= 1
      if writesToSkip > 0 { return false }
      try? FileSystem.writeAll([0], to: pipe)
      return true
    }
  }

  /// Returns a worker's exit code and messages: "" for each write, and a label for a trap.
  private static func runWorker(trapped: [String], writesToSkip: Int) -> (CInt, [String])? {
    guard let executable = try? Subprocess.ownExecutable(), let pipe = try? Pipe(executable)
    else { return nil }
    let inherited = dup(pipe.writing)  // The copy stays open across exec.
    let state = ["\(getpid())", "\(inherited)", "\(writesToSkip)"] + trapped
    // Safe: both calls only borrow their strings, and no other thread reads the environment.
    unsafe setenv(variable, state.joined(separator: separator), 1)
    defer { unsafe unsetenv(variable) }
    let arguments = Array(CommandLine.arguments.dropFirst())
    let worker = try? Subprocess(executable: executable, arguments: arguments).spawn()
    close(inherited)
    if let worker { nocturne_forward_interrupts(worker) }
    let messages = pipe.drainMessages()
    guard let worker else { return nil }
    nocturne_forward_interrupts(0)
    return (Subprocess.wait(for: worker) ?? EXIT_FAILURE, messages)
  }

  /// Sets this process up as a worker. Returns false if it has no supervisor.
  private static func attachToSupervisor(backtrace: Bool) -> Bool {
    let state = supervisorState
    guard hasSupervisor, let parent = pid_t(state[0]), let pipe = CInt(state[1]),
      let writesToSkip = Int(state[2])
    else { return false }
    unsafe unsetenv(variable)  // Safe: the name is only borrowed. Our children are not workers.
    nocturne_become_worker(parent, pipe, backtrace)
    output.withLock { $0 = (pipe, writesToSkip) }
    if state.count > 3 { Traps.registerEarlierTraps(labels: state[3...]) }
    return true
  }
}
