/// Limits the total size of a file's cases and canaries. A short file could otherwise expand until
/// memory is exhausted.
struct CaseSizeBudget {
  /// The maximum number of YAML nodes in all cases together.
  static let maxValues = 5_000_000
  /// The maximum number of YAML nodes that `$name` references add, in all cases together.
  static let maxExpanded = 2_000_000

  private var values = 0
  private var expanded = 0

  var isExceeded: Bool { values > Self.maxValues || expanded > Self.maxExpanded }

  /// Adds a case's size to the totals. `addedNodes` counts the YAML nodes that its variables add.
  mutating func addCaseSize(_ tree: YAMLNode, addedNodes: Int) {
    values += tree.size
    expanded += addedNodes
  }

  func reportExceeded(at location: SourceRange, _ context: ParseContext) {
    context.report(
      .tooManyCases, location,
      "the cases with their canaries come to more than "
        + (values > Self.maxValues
          ? "\(Self.maxValues) values" : "\(Self.maxExpanded) values of 'let:'"),
      hint: "make fewer cases and canaries, or smaller ones")
  }
}
