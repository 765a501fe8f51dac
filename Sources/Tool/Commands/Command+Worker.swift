import NocturneCPlatform
import NocturneHost

extension Command {
  /// Runs the command in a supervised child process. Returns nil if this process must run it.
  static func runInWorkerProcess(_ words: [String], _ console: any Console) -> ExitCode? {
    let command = words.first.flatMap(Command.init)
    guard [.run, .replay, .hunt, .capacity, .shrink, .check, .report, .merge].contains(command)
    else {
      return nil
    }
    // A supervisor would take the Ctrl-C that is meant for gdb.
    if words.contains("--gdb") { return nil }
    // `--emit` only prints, so it can exit as soon as nobody reads its output.
    if words.contains(where: { $0.hasPrefix("--emit") }), !WorkerProcess.hasSupervisor {
      Interrupt.exitWhenOutputCloses()
    }
    let code = WorkerProcess.supervise(backtrace: command == .check) { label in
      if console.isTerminal { console.replaceLastLine("") }
      guard [.run, .hunt, .capacity, .shrink].contains(command) else { return }
      console.writeErrorLine(
        "note: starting again after a trap in: \(label.split(separator: "  # ")[0])")
    }
    guard let code else { return nil }
    if let exit = ExitCode(rawValue: code) { return exit }
    if code > 128 {
      console.writeErrorLine("error: signal \(code - 128) killed the worker process")
    }
    nocturne_exit(code)
  }
}
