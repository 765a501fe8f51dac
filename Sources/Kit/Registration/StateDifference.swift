import Determinism
public import Outcomes

/// Finds the fields that differ between two states of a node, by reflection.
///
/// Equal parts are skipped. A new value, or another enum case, counts as a single change.
@usableFromInline
struct StateDifference {
  private var changes: [StateChange] = []

  /// Deeper values are compared as a whole.
  private static let maxDepth = 16
  private static let maxChanges = 64
  /// Longer lists are not searched for moved elements.
  private static let maxMoved = 64

  /// The changes from one state to another, in the order of the fields.
  @usableFromInline
  static func changedFields(_ before: Any, _ after: Any) -> [StateChange] {
    var difference = StateDifference()
    difference.recordDifferences(before, after, at: "", depth: 0)
    return difference.changes
  }

  private mutating func recordChange(_ path: String, _ before: Any?, _ after: Any?) {
    guard changes.count < Self.maxChanges else { return }
    changes.append(
      StateChange(
        path, before: before.map(NodeStatePrinter.singleLineText(of:)),
        after: after.map(NodeStatePrinter.singleLineText(of:))))
  }

  private mutating func recordDifferences(_ before: Any, _ after: Any, at path: String, depth: Int)
  {
    if Self.areEqual(before, after) { return }
    if let old = NodeStatePrinter.scalarText(before), let new = NodeStatePrinter.scalarText(after),
      old == new
    {
      return
    }
    if let old = before as? any PrintableMap, let new = after as? any PrintableMap {
      return recordMapDifferences(old.entries, new.entries, at: path, depth)
    }
    let (old, new) = (Mirror(reflecting: before), Mirror(reflecting: after))
    guard depth < Self.maxDepth, old.displayStyle == new.displayStyle,
      NodeStatePrinter.scalarText(before) == nil, NodeStatePrinter.scalarText(after) == nil
    else { return recordChange(path, before, after) }
    switch new.displayStyle {
    case .collection, .set, .dictionary:
      recordListDifferences(old.children.map(\.value), new.children.map(\.value), at: path, depth)
    case .optional where old.children.first != nil && new.children.first != nil:
      recordFieldDifferences(old, new, at: path, depth, isNamed: false)
    case .optional: recordChange(path, before, after)
    case .enum where old.children.first?.label != new.children.first?.label || new.children.isEmpty:
      recordChange(path, before, after)
    default:
      // Omit the name of a wrapper's only field, or of the top-level enum case, from the path.
      let isWrapper =
        new.children.count == 1 && (depth == 0 || new.displayStyle == .struct && !path.isEmpty)
      recordFieldDifferences(old, new, at: path, depth, isNamed: !isWrapper)
    }
  }

  /// Compares values that have the same fields.
  private mutating func recordFieldDifferences(
    _ old: Mirror, _ new: Mirror, at path: String, _ depth: Int, isNamed: Bool
  ) {
    for (index, (before, after)) in zip(old.children, new.children).enumerated() {
      let name = NodeStatePrinter.fieldName(of: after, at: index)
      recordDifferences(
        before.value, after.value, at: isNamed ? Self.joinFieldPath(path, name) : path,
        depth: depth + 1)
    }
  }

  /// Compares two maps key by key.
  private mutating func recordMapDifferences(
    _ old: [(key: String, value: Any)], _ new: [(key: String, value: Any)], at path: String,
    _ depth: Int
  ) {
    var removed = OrderedMap<String, Any>()
    for (key, value) in old { removed[key] = value }
    func place(_ key: String) -> String { path.isEmpty ? key : "\(path)[\(key)]" }
    for (key, value) in new {
      if let before = removed[key] {
        recordDifferences(before, value, at: place(key), depth: depth + 1)
      } else {
        recordChange(place(key), nil, value)
      }
      removed[key] = nil
    }
    for entry in removed { recordChange(place(entry.key), entry.value, nil) }
  }

  /// Compares two lists. An added element is named by its new index, a removed one by its old
  /// index.
  private mutating func recordListDifferences(
    _ old: [Any], _ new: [Any], at path: String, _ depth: Int
  ) {
    var head = 0
    while head < min(old.count, new.count), Self.areEqual(old[head], new[head]) { head += 1 }
    var tail = 0
    while tail < min(old.count, new.count) - head,
      Self.areEqual(old[old.count - 1 - tail], new[new.count - 1 - tail])
    { tail += 1 }
    var before = Array(head..<old.count - tail)
    var after = Array(head..<new.count - tail)
    if before.count <= Self.maxMoved, after.count <= Self.maxMoved {
      after.removeAll { index in
        guard let same = before.firstIndex(where: { Self.areEqual(old[$0], new[index]) }) else {
          return false
        }
        before.remove(at: same)
        return true
      }
    }
    if old.count != new.count {
      recordChange(Self.joinFieldPath(path, "count"), old.count, new.count)
    }
    if before.count == after.count {
      for (first, second) in zip(before, after) {
        recordDifferences(old[first], new[second], at: "\(path)[\(second)]", depth: depth + 1)
      }
    } else {
      for index in before { recordChange("\(path)[\(index)]", old[index], nil) }
      for index in after { recordChange("\(path)[\(index)]", nil, new[index]) }
    }
  }

  private static func joinFieldPath(_ path: String, _ name: String) -> String {
    path.isEmpty ? name : path + "." + name
  }

  /// False if the values differ or are not `Equatable`.
  private static func areEqual(_ first: Any, _ second: Any) -> Bool {
    func equalsSecond<Value: Equatable>(_ value: Value) -> Bool { second as? Value == value }
    guard let first = first as? any Equatable else { return false }
    return equalsSecond(first)
  }
}
