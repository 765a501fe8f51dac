import NocturneDiagnostics
import NocturneHost
import Synchronization

/// A console that records its output, for tests.
package final class CapturedConsole: Console {
  private let texts = Mutex((output: "", errors: ""))
  private let input: Mutex<[String]>

  package let isTerminal: Bool
  package let logsProgress: Bool
  package let width: Int
  package let failure: FileError?

  /// `input` is the lines that `readLine` returns, in order.
  package init(
    isTerminal: Bool = false, logsProgress: Bool = false, width: Int = 80,
    failure: FileError? = nil, input: [String] = []
  ) {
    self.input = Mutex(input)
    self.isTerminal = isTerminal
    self.logsProgress = logsProgress
    self.width = width
    self.failure = failure
  }

  package func write(_ text: String) {
    texts.withLock { $0.output += text.printable(.stream) }
  }

  package func writeError(_ text: String) {
    texts.withLock { $0.errors += text.printable(.stream) }
  }

  package func replaceLastLine(_ line: String) {
    texts.withLock { $0.errors += "\r" + line + "\u{1B}[K" }
  }

  /// Returns the next line of input, and echoes it as a terminal does.
  package func readLine(prompt: String) -> String? {
    let line = input.withLock { $0.isEmpty ? nil : $0.removeFirst() }
    write(prompt + (line.map { $0 + "\n" } ?? ""))
    return line
  }

  /// The text written to standard output so far.
  package var output: String { texts.withLock { $0.output } }

  /// The text written to standard error so far.
  package var errors: String { texts.withLock { $0.errors } }
}
