import NocturneHost
import NocturneOutcomes
import NocturneReporting
@_exported import NocturneResults
import NocturneRunner

// The parts of the folder of results that depend on a command line.
extension ParsedArguments {
  var resultsFolder: String { stringValue(.out) ?? ResultPath.configuredRoot }

  /// The place of `path` in the folder of results.
  func resultPath(_ path: String) throws(FileError) -> String {
    try ResultPath.resolve(path, below: resultsFolder)
  }
}

extension UnfinishedCommand {
  /// Returns nil if the command leaves no results.
  init?(_ arguments: ParsedArguments) {
    guard [.run, .hunt, .check, .capacity, .merge].contains(arguments.command),
      ![Option.emit, .explore, .graph].contains(where: arguments.has)
    else { return nil }
    self.init(
      arguments.command.rawValue, operands: arguments.operands, below: arguments.resultsFolder)
  }
}

extension ChecksummedFile {
  /// Throws a usage error if `path`, the value of `option`, is a file of the user.
  static func checkReplaceable(
    _ path: String, of option: Option, _ arguments: ParsedArguments, comment: String = "#"
  ) throws(RunFailure) {
    guard isUserCreatedOrEdited(path, comment: comment) else { return }
    throw .optionError(
      option, arguments, UsageDiagnostic.occupied,
      "'\(path)' exists, and '\(arguments.command)' has not written it, or somebody has changed it since",
      hint: "name another file, or remove this one first")
  }
}

extension Subcommand {
  /// Wraps an action that reads stored results, and reports a trap as a damaged result. A forged
  /// file can have a valid checksum, but numbers that overflow or contradict each other.
  static func catchingDamagedResults(_ body: @escaping Action) -> Action {
    { call throws(RunFailure) in
      guard let exit = Traps.runUnlessKnownToTrap("stored records", { call.perform(body) }) else {
        throw .damagedResultError(call.arguments.operands[0])
      }
      return exit
    }
  }
}
