import NocturneOutcomes

extension StateGrowth {
  /// The thing that makes a search large.
  package enum Kind: String, Sendable {
    /// The different messages of one type.
    case variants
    case localStates = "local-states"
    /// The states in a group of a set search.
    case groups
    /// The number of groups, although no message has many variants.
    case sentMessages = "sent-messages"
    /// The combinations of local states and messages, in a search without sets.
    case combinations
  }

  /// A vote or a proposal has a few variants. A forwarded certificate has one for each quorum.
  private static let manyVariants = 8
  /// So many are enough to blame, once the groups have outgrown all else.
  private static let severalVariants = 3

  package var kind: Kind {
    if orderedProperties.isEmpty, size.groups > max(size.vertices, size.states / 2) {
      return variants?.values ?? 0 >= Self.severalVariants ? .variants : .sentMessages
    }
    // Variants multiply the groups. They are not the cause if something else has outgrown those.
    let hasManyGroups = size.groups == 0 || max(size.states * 20, size.vertices) < size.groups * 100
    if variants?.values ?? 0 >= Self.manyVariants, hasManyGroups, !needsLiveness {
      return .variants
    }
    // A local state costs a step of the node for each message, and so far more than a state.
    if size.groups == 0 {
      return size.isPreliminary || localStates * 20 > size.states ? .localStates : .combinations
    }
    // If facts are steps, the groups overtake the local states later.
    let weight = orderedProperties.isEmpty ? 1 : 20
    return size.vertices > size.states * weight ? .localStates : .groups
  }

  /// What grows, and one thing to try.
  package var diagnosis: String {
    let field = fields.first.map { "'\($0.name)'" }
    let differing = field.map { ", which differ mostly in \($0)" } ?? ""
    switch kind {
    case .variants:
      let type = variants?.name ?? ""
      return "The variants of \(type) grow: one node can send \(commas: variants?.values ?? 0). "
        + (boundToNarrow
          ?? "If nodes only pass them on, as certificates, try 'undelivered: [\(type)]' under 'check:'.")
    case .localStates:
      return "The local states grow: \(node) has \(commas: localStates)\(differing). "
        + advice(field)
    case .groups:
      if let ordered = orderedProperties.first {
        return "The states in a group grow: each fact is a step, because \(ordered) is not "
          + "an invariant over latched facts. Try to check only invariants, with --property."
      }
      return "The states in a group grow: \(commas: size.states) states have "
        + "\(size.groups, of: "set") of sent messages"
        + (field.map { ", and differ mostly in \($0). " } ?? ". ") + advice(field)
    case .sentMessages:
      return "The sets of sent messages grow: there are \(commas: size.groups). " + advice(nil)
    case .combinations:
      let remedy =
        needsLiveness
        ? "Liveness needs them all. Try fewer faults, or leave liveness to 'hunt'." : nil
      return "The combinations of local states\(differing)\(field == nil ? "" : ",") grow. "
        + (remedy ?? advice(field))
    }
  }

  /// A bound helps only if nearly all local states need its event.
  private var boundToNarrow: String? {
    guard let cause = causes.first, cause.percent >= 80 else { return nil }
    let example = cause.field.hasSuffix(".closure") ? ", as with 'early: false'" : ""
    return "Most local states follow \(cause.event), so try to narrow '\(cause.field)'\(example)."
  }

  private func advice(_ field: String?) -> String {
    boundToNarrow ?? field.map { "Try to keep less in \($0), or to clear it sooner." }
      ?? "Try fewer nodes."
  }

  var lines: [String] {
    func list(_ title: String, _ items: [String]) -> [String] {
      items.isEmpty ? [] : [title + ": " + items.prefix(4).joined(separator: ", ")]
    }
    return ["\(node) has the most local states: \(commas: localStates)"]
      + list("its fields that vary most", fields.map { "\($0.name) (≥ \($0.values) values)" })
      + list("the share that follows each event", causes.map { "\($0.event) (\($0.percent) %)" })
      + list("different messages", messages.map { "\(commas: $0.values) \($0.name)" })
  }
}
