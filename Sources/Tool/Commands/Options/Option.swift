/// A command-line option. ``OptionTable`` lists them all.
package struct Option: Sendable {
  /// Whether an option takes a value, and how often it may appear.
  package enum Kind: Sendable {
    case flag
    /// Takes a value and appears at most once.
    case value
    /// Takes a value and may appear many times.
    case repeated
  }

  /// The syntax of an option's value.
  package enum ValueFormat: Hashable, Sendable {
    /// Any non-empty text.
    case text
    /// A trace for an LTL formula, such as `p+q.-.r`; may be empty.
    case letters
    /// A value of EDN or JSON.
    case datum
    /// A path; completion offers files.
    case path
    case integer(ClosedRange<UInt64>)
    /// A seed, 0 ≤ S < 2^53.
    case seed
    /// A range of seeds `A..B`, both ends included.
    case seeds
    /// `KEY=VALUE`.
    case setting
    /// One of these words.
    case word([String])
    /// Some of these words, joined by commas.
    case words([String])
    /// A whole number with a unit.
    case amount(QuantitySyntax)
  }

  /// The name without the leading dashes.
  package let name: String
  package let kind: Kind
  package let form: ValueFormat
  /// The value's name in the help.
  package let metavariable: String
  /// The help text: one sentence without a full stop.
  package let doc: String
  /// The commands that accept this option.
  package let commands: [Command]
  /// The names of the options that conflict with this one.
  package let excludes: [String]

  static func flag(
    _ name: String, _ commands: [Command], excludes: [String] = [], _ doc: String
  ) -> Option {
    Option(
      name: name, kind: .flag, form: .text, metavariable: "", doc: doc, commands: commands,
      excludes: excludes)
  }

  package static func valueOption(
    _ name: String, _ metavariable: String, _ form: ValueFormat, _ commands: [Command],
    excludes: [String] = [], _ doc: String
  ) -> Option {
    Option(
      name: name, kind: .value, form: form, metavariable: metavariable, doc: doc,
      commands: commands, excludes: excludes)
  }

  static func repeatableOption(
    _ name: String, _ metavariable: String, _ form: ValueFormat, _ commands: [Command],
    _ doc: String
  ) -> Option {
    Option(
      name: name, kind: .repeated, form: form, metavariable: metavariable, doc: doc,
      commands: commands, excludes: [])
  }

  /// The option for a system's `RunExport`.
  static func export(_ name: String, about: String = "") -> Option {
    valueOption(name, "DIR", .path, [.run], about)
  }

  /// The form in the help, such as `--seed S`.
  var usage: String { "--\(name)" + (metavariable.isEmpty ? "" : " \(metavariable)") }
}
