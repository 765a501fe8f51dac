/// The role of a paragraph or a cell. A page shows it by colour and weight.
package enum Emphasis: String {
  case none = "plain"
  case strong, note, bad
  /// The answer of a report that meets its expectations, and of one that does not.
  case met, unmet
}
