import NocturneDiagnostics
import NocturneCPlatform
import NocturneHost
import Synchronization

/// The standard output and error of this process.
package final class TerminalConsole: Console {
  private static let outputDescriptor: CInt = 1
  private static let errorDescriptor: CInt = 2
  private let firstFailure = Mutex<FileError?>(nil)
  /// Whether the reader has closed standard output.
  private let hasNoReader = Atomic(false)

  /// Ignores SIGPIPE, so that result files are still written when a reader such as `head` exits.
  package init() { signal(SIGPIPE, SIG_IGN) }

  package func write(_ text: String) {
    firstFailure.withLock { failure in
      // After a failed write, further text would leave a gap in the output.
      guard failure == nil, !hasNoReader.load(ordering: .relaxed) else { return }
      guard WorkerProcess.registerWriteIfNew() else { return }
      do throws(SystemError) {
        try FileSystem.writeAll(
          Array(text.printable(.stream).utf8), to: Self.outputDescriptor)
      } catch {
        if error.code == EPIPE { return hasNoReader.store(true, ordering: .relaxed) }
        failure = FileError("write", "standard output", code: error.code)
      }
    }
  }

  /// Ignores write errors, since they cannot be reported anywhere.
  package func writeError(_ text: String) { writeUnescapedError(text.printable(.stream)) }

  package func replaceLastLine(_ line: String) {
    writeUnescapedError("\r" + line.printable() + "\u{1B}[K")
  }

  private func writeUnescapedError(_ text: String) {
    firstFailure.withLock { _ in
      try? FileSystem.writeAll(Array(text.utf8), to: Self.errorDescriptor)
    }
  }

  package func readLine(prompt: String) -> String? {
    write(prompt)
    return Swift.readLine()
  }

  /// A script that asks for these forms often reads both streams as one.
  package var logsProgress: Bool {
    !CommandLine.arguments.contains(where: ["--json", "--quiet", "--emit"].contains)
  }

  package var isTerminal: Bool { isatty(Self.errorDescriptor) != 0 }

  /// The terminal's width, at most 100 columns; 80 without a terminal.
  package var width: Int {
    let columns = Int(nocturne_terminal_width(Self.outputDescriptor))
    return columns < 20 ? 80 : min(columns, 100)
  }

  package var failure: FileError? { firstFailure.withLock { $0 } }
}
