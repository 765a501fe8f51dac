import NocturneCryptography
import NocturneDiagnostics
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// Writes the result of a command that checks one input, such as a module or a history.
///
/// The result's folder is named after the input and the options that can change the verdict. So a
/// result is replaced only by a later answer to the same question.
package struct VerdictWriter {
  private let call: Invocation
  /// The words after the command's name, with each file by its place.
  private let words: [String]

  /// - Parameters:
  ///   - call: The command.
  ///   - words: The operands and the options that can change the verdict.
  ///   - files: Those of the words that are paths.
  ///   - streams: The bytes that were read, if a path may be a stream such as `/dev/stdin`.
  package init(
    _ call: Invocation, _ words: [String], files: [String], streams: @autoclosure () -> [UInt8] = []
  ) {
    self.call = call
    // The current folder may differ between two commands, but the folder of results is the same.
    let base = Path.join(Path.parent(of: Self.place(of: call.arguments.resultsFolder)), "")
    self.words = words.map { word in
      guard files.contains(word) else { return word }
      return FileSystem.isOwnStream(word)
        ? "stream-" + Hashing.blake2b(streams()).hex.prefix(16)
        : String(Self.place(of: word).trimmingPrefix(base))
    }
  }

  /// The absolute path without links, also of something that does not exist.
  private static func place(of path: String) -> String {
    if let real = FileSystem.realPath(of: path.isEmpty ? "." : path) { return real }
    if path.isEmpty { return "/" }
    let parent = place(of: Path.parent(of: path))
    return path.hasSuffix("/") ? parent : Path.join(parent, Path.name(of: path))
  }

  private var command: String { call.arguments.command.rawValue }

  private var path: String {
    let parts = words.map { $0.trimmingPrefix("--").split(separator: "/").joined(separator: "+") }
    // The readable part alone can be the same for two questions.
    let digest = Hashing.blake2b(Array(words.joined(separator: "\0").utf8)).hex.prefix(8)
    return command + "/"
      + FileName.percentEncoded((parts + [String(digest)]).joined(separator: ","))
  }

  /// Marks the result as inconclusive, so that a kill leaves no earlier pass.
  package func begin() { writeError("It was killed, or is still running.", .inconclusive) }

  /// Records the error that has ended the command.
  ///
  /// - Parameter isNameMissing: Whether the command line names something that does not exist. Then
  ///   only an earlier result is replaced, because nothing would replace that of a mistyped name.
  package func fail(_ error: RunFailure, isNameMissing: Bool = false) {
    let place = Path.join(call.arguments.resultsFolder, path)
    if isNameMissing, FileSystem.kind(of: place) == nil { return }
    writeError(error.description.firstLine, error.exit)
  }

  /// Writes the verdict.
  ///
  /// - Returns: `exit`, or the exit code of a failed write, which it has printed.
  package func finish(_ exit: ExitCode, json: JSONObject, text: String) -> ExitCode {
    do {
      try write(exit, json, text)
      return exit
    } catch {
      // The input may be in a folder that is read-only. No report can then miss this result.
      guard call.arguments.has(.out) || FileSystem.kind(of: call.arguments.resultsFolder) != nil
      else {
        call.console.writeErrorLine("warning: the result is not saved: \(error)")
        return exit
      }
      return exit.combined(with: Command.printFileError(error, call.console))
    }
  }

  /// The command has already failed, or its last write will report the same problem.
  private func writeError(_ message: String, _ exit: ExitCode) {
    try? write(exit, ["error": message], message + "\n")
  }

  private func write(_ exit: ExitCode, _ json: JSONObject, _ text: String) throws(FileError) {
    let subject: JSONObject = ["subject": words.joined(separator: " ")]
    let settings = RunSettings(
      command: CommandLineText.recordedCommand([command] + words), settings: [])
    try ResultFolder(
      json: (subject + json).output(of: command, exit: exit.rawValue), text: text, at: path,
      settings: settings
    ).write(below: call.arguments.resultsFolder)
  }
}
