import NocturneDiagnostics
import NocturneHost
import NocturneReporting

/// The standard streams of a command. Tests replace them with a ``CapturedConsole``.
///
/// Any thread may write. The text of one call is never interleaved with another's.
package protocol Console: AnyObject, Sendable {
  /// Writes to standard output.
  func write(_ text: String)
  func writeError(_ text: String)
  func replaceLastLine(_ line: String)
  /// Prints the prompt and reads a line; nil at the end of input.
  func readLine(prompt: String) -> String?
  /// Whether standard error is a terminal.
  var isTerminal: Bool { get }
  /// Whether long work writes lines about its progress, if there is no terminal.
  var logsProgress: Bool { get }
  /// The columns to wrap prose at.
  var width: Int { get }
  /// The first failure to write, such as a full disk behind a redirected output.
  var failure: FileError? { get }
}

extension Console {
  /// Writes exactly one line, whatever names and messages it holds.
  package func writeLine(_ line: String) { write(line.printable() + "\n") }

  package func writeErrorLine(_ line: String) { writeError(line.printable(.leftMargin) + "\n") }

  /// Writes a report as text, wrapped at the console's width.
  func writeReport(@Blocks _ blocks: () -> [Block]) { write(blocks().text(width: width)) }
}
