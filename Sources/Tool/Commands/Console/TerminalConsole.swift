import Diagnostics
import CPlatform
public import Host
import Synchronization

/// The standard output and error of this process.
public final class TerminalConsole: Console {
  private static let outputDescriptor: CInt = 1
  private static let errorDescriptor: CInt = 2
  private let firstFailure = Mutex<FileError?>(nil)
  /// Whether the reader has closed standard output.
  private let hasNoReader = Atomic(false)

  /// Ignores SIGPIPE, so that result files are still written when a reader such as `head` exits.
  public init() { signal(SIGPIPE, SIG_IGN) }

  public func write(_ text: String) {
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
  public func writeError(_ text: String) { writeUnescapedError(text.printable(.stream)) }

  public func replaceLastLine(_ line: String) {
    writeUnescapedError("\r" + line.printable() + "\u{1B}[K")
  }

  private func writeUnescapedError(_ text: String) {
    firstFailure.withLock { _ in
      try? FileSystem.writeAll(Array(text.utf8), to: Self.errorDescriptor)
    }
  }

  public func readLine(prompt: String) -> String? {
    write(prompt)
    return Swift.readLine()
  }

  /// A script that asks for these forms often reads both streams as one.
  public var logsProgress: Bool {
    !CommandLine.arguments.contains(where: ["--json", "--quiet", "--emit"].contains)
  }

  public var isTerminal: Bool { isatty(Self.errorDescriptor) != 0 }

  /// The terminal's width, at most 100 columns; 80 without a terminal.
  public var width: Int {
    let columns = Int(nocturne_terminal_width(Self.outputDescriptor))
    return columns < 20 ? 80 : min(columns, 100)
  }

  public var failure: FileError? { firstFailure.withLock { $0 } }
}
