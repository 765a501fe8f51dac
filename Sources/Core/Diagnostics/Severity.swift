/// The severity of a diagnostic.
package enum Severity: String, Sendable, CaseIterable {
  /// The input cannot be used.
  case error
  /// The input is usable, but probably contains a mistake.
  case warning
  case note
}
