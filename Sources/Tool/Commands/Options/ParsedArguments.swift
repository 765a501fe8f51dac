import NocturneDeterminism
import NocturneRunner

/// A valid command line: its command, operands and typed option values.
package struct ParsedArguments: Sendable {
  package let command: Command
  /// The words that are not options, in order.
  package let operands: [String]
  /// The options given, in order, by name; a flag's value is nil.
  let options: [(name: String, value: OptionValue?)]

  package func has(_ option: Option) -> Bool {
    options.contains { $0.name == option.name }
  }

  /// Returns the value of a text, path or keyword option; nil if it was not given.
  package func stringValue(_ option: Option) -> String? { stringValues(option).first }

  /// All values of a repeated text option.
  package func stringValues(_ option: Option) -> [String] {
    options.compactMap { given in
      guard given.name == option.name, case .text(let text)? = given.value else { return nil }
      return text
    }
  }

  /// Returns the value of a numeric option; nil if it was not given.
  package func uint64Value(_ option: Option) -> UInt64? {
    for case (option.name, .number(let number)?) in options { return number }
    return nil
  }

  /// The value of an integer option whose range fits in `Int`.
  package func intValue(_ option: Option) -> Int? { uint64Value(option).map { Int($0) } }

  /// The words that give a flag, a number or a text again; empty if the option was not given.
  package func words(of option: Option) -> [String] {
    let name = "--" + option.name
    if option.kind == .flag { return has(option) ? [name] : [] }
    return (uint64Value(option).map { ["\($0)"] } ?? stringValues(option)).flatMap { [name, $0] }
  }

  /// The given options of `run` that a system has added, each for a `RunExport`.
  var exports: [Option] {
    options.map(\.name)
      .filter { name in command == .run && !OptionTable.all.contains { $0.name == name } }
      .map { .export($0) }
  }

  /// The seeds of `--seed` or `--seeds`; nil when neither was given.
  package var seeds: SeedRange? {
    if let seed = uint64Value(.seed) { return SeedRange(seed, seed) }
    for case (Option.seeds.name, .seeds(let range)?) in options { return range }
    return nil
  }

  /// The overrides of `--set`, in order.
  package var settings: [Setting] {
    options.compactMap { option in
      guard case .setting(let setting)? = option.value else { return nil }
      return setting
    }
  }
}
