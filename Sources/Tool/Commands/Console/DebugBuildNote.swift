import NocturneHost
import NocturneReporting
import NocturneRunner

/// Advises someone who waits for a debug build how to get a faster program.
enum DebugBuildNote {
  /// Prints the note on standard error if the command is still running after five seconds.
  ///
  /// - Parameter isShipped: False for the program of a user's own package.
  static func schedule(for words: [String], on console: any Console, isShipped: Bool) {
    // Only the supervisor prints, so that a restarted worker does not repeat the note.
    guard BuildInfo.configuration == "debug", !WorkerProcess.hasSupervisor else { return }
    // An interactive walk spends its time waiting for the user.
    guard !words.contains("--\(Option.explore.name)") else { return }
    let remedy = isShipped ? installAdvice : "Set NOCTURNE_BUILD=release for a fast one."
    Alarm.after(seconds: 5) {
      if console.isTerminal { console.replaceLastLine("") }
      console.writeErrorLine("note: this is a slow debug build. \(remedy)")
    }
  }

  private static var installAdvice: String {
    let tree = SourceTree.current ?? "."
    let script = tree == "." ? ".ci/install" : Path.join(tree, ".ci/install")
    return "Install the fast program: \(ShellQuoting.quoted(script)) ~/.local"
  }
}
