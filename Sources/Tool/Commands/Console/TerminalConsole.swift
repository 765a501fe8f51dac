import CPlatform
public import Host
import Synchronization

#if canImport(Darwin)
  import Darwin
#elseif canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#endif

/// The standard output and error of this process.
public final class TerminalConsole: Console {
  private static let outputDescriptor: CInt = 1
  private static let errorDescriptor: CInt = 2
  private let firstFailure = Mutex<FileError?>(nil)
  private let hasNoReader = Atomic(false)

  /// The process's own console. A reader that has seen enough, as `head`, ends the text, and not the process: its results are
  /// still to be written.
  public init() { signal(SIGPIPE, SIG_IGN) }

  /// Writes results to standard output, unbuffered.
  public func write(_ text: String) {
    firstFailure.withLock { failure in
      // After a failure more text would leave a document with a hole.
      guard failure == nil, !isClosed, WorkerProcess.claimOutputWrite() else { return }
      do throws(SystemError) {
        try FileSystem.writeAll(VisibleText.bytes(text), to: Self.outputDescriptor)
      } catch {
        if error.code == EPIPE { return hasNoReader.store(true, ordering: .relaxed) }
        failure = FileError("write", "standard output", code: error.code)
      }
    }
  }

  /// Writes progress and errors to standard error, unbuffered; there is no one to tell of a failure.
  public func writeError(_ text: String) { writeError(VisibleText.bytes(text)) }

  /// Draws the last line of standard error anew.
  public func redraw(_ line: String) {
    writeError(Array("\r".utf8) + VisibleText.bytes(line) + Array("\u{1B}[K".utf8))
  }

  private func writeError(_ bytes: [UInt8]) {
    firstFailure.withLock { _ in try? FileSystem.writeAll(bytes, to: Self.errorDescriptor) }
  }

  /// The next line of standard input.
  public func readLine(prompt: String) -> String? {
    write(prompt)
    return Swift.readLine()
  }

  /// Whether standard error is a terminal.
  public var isTerminal: Bool { nocturne_is_terminal(Self.errorDescriptor) != 0 }

  /// The terminal's columns, 80 without one, at most 100 for the reader's sake.
  public var width: Int {
    let columns = Int(nocturne_terminal_width(Self.outputDescriptor))
    return columns < 20 ? 80 : min(columns, 100)
  }

  /// Whether nobody reads standard output any more.
  public var isClosed: Bool { hasNoReader.load(ordering: .relaxed) }

  /// The first failure to write standard output.
  public var failure: FileError? { firstFailure.withLock { $0 } }
}
