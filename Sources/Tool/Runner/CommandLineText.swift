import NocturneDiagnostics
import NocturneHost
import NocturneReporting
import Synchronization

/// A command line as text, so that diagnostics can point into it.
package struct CommandLineText {
  /// The program's name in printed commands. A user's package overrides it in its launcher script.
  package static let program = Subprocess.environmentVariable("NOCTURNE_PROGRAM") ?? "nocturne"

  /// The options that name this process's child program, such as `--node 'python3 vote.py'`.
  package static var nodeOptions: [String] { node.withLock(\.words) }

  private static let node = Mutex<(words: [String], launcherWords: Int)>(([], 0))

  /// If `program` is a script, it adds the first `launcherWords` words itself.
  package static func setNodeOptions(_ words: [String], launcherWords: Int) {
    node.withLock { $0 = (words, launcherWords) }
  }

  /// The command that a user types to run this program, and its child, with these arguments.
  package static func command(_ arguments: [String]) -> [String] {
    [program] + arguments
      + node.withLock { Array($0.words.dropFirst($0.launcherWords)) }
  }

  /// The same command as one line for a shell.
  package static func shellLine(_ arguments: [String]) -> String {
    ShellQuoting.commandLine(command(arguments))
  }

  /// The command that a result records. It names a launcher only if that starts a child.
  package static func recordedCommand(_ arguments: [String]) -> [String] {
    nodeOptions.isEmpty ? ["nocturne"] + arguments : command(arguments)
  }

  /// The words after `nocturne`.
  package let words: [String]
  private let source: SourceText
  /// The byte range of each word in `source`.
  private let places: [Range<Int>]

  package init(_ words: [String]) {
    self.words = words
    var text = "nocturne"
    var places: [Range<Int>] = []
    for word in words {
      text += " "
      let start = text.utf8.count
      text += ShellQuoting.quoted(word)
      places.append(start..<text.utf8.count)
    }
    source = SourceText(name: "command line", text: text)
    self.places = places
  }

  /// A diagnostic at word `index`, or at the end of the line if there is no such word.
  package func diagnostic(
    _ code: some DiagnosticCode, at index: Int, _ message: String, hint: String? = nil
  ) -> Diagnostic {
    let end = source.bytes.count
    let place = index < places.count ? places[index] : end..<end
    return Diagnostic(in: source, at: place, code: code, message: message, hint: hint)
  }

  /// An error in the command line, at word `index`.
  package func usageError(
    _ code: some DiagnosticCode, at index: Int, _ message: String, hint: String? = nil
  ) -> RunFailure {
    .usage([diagnostic(code, at: index, message, hint: hint)])
  }

  /// An error in the input that word `index` names.
  package func inputError(
    _ code: some DiagnosticCode, at index: Int, _ message: String, hint: String
  ) -> RunFailure {
    .diagnostics([diagnostic(code, at: index, message, hint: hint)])
  }
}
