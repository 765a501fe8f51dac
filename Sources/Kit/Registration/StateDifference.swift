import NocturneDeterminism
import NocturneOutcomes

/// Finds the fields that differ between two states of a node.
///
/// Maps and sets are compared by key. A new value, or another enum case, is a single change.
@usableFromInline
struct StateDifference {
  private var changes: [StateChange] = []
  /// The keys that lead to the values that are being compared.
  private var keys: [String] = []

  /// If more elements of a list differ, they are compared by index, and not searched for shifts.
  private static let maxShifted = 256

  /// The changes from one state to another, in the order of the fields.
  @usableFromInline
  static func changedFields(_ before: Any, _ after: Any) -> [StateChange] {
    var difference = StateDifference()
    if !areEqual(before, after) { difference.compareUnequal(before, after, at: "") }
    return difference.changes
  }

  private mutating func record(_ path: String, key: String? = nil, _ before: Any?, _ after: Any?) {
    var change = StateChange(
      path, before: before.map(NodeStatePrinter.singleLineText(of:)),
      after: after.map(NodeStatePrinter.singleLineText(of:)))
    change.keys = keys + (key.map { [$0] } ?? [])
    change.value = after.map { NodeStatePrinter.parts(of: $0, depth: change.keys.count) } ?? []
    changes.append(change)
  }

  private mutating func compare(
    _ before: Any, _ after: Any, key: String, at path: @autoclosure () -> String
  ) {
    // A container finds its changed parts faster than `==` finds that it has any.
    let isContainer =
      switch ViewedType.of(after).kind {
      case .fields, .list: keys.count + 1 < ValueView.maxDepth
      case .custom: keys.count + 1 < ValueView.maxDepth && after is any ComparableMap
      default: false
      }
    if !isContainer, Self.areEqual(before, after) { return }
    keys.append(key)
    let known = changes.count
    compareUnequal(before, after, at: path())
    // The difference may be beyond the cut of a text. A whole node also has hidden parts.
    if changes.count == known, before is any Equatable, !path().isEmpty,
      !isContainer || !Self.areEqual(before, after)
    {
      record(path(), before, after)
    }
    keys.removeLast()
  }

  private mutating func compareUnequal(_ before: Any, _ after: Any, at path: String) {
    // Reflection on each element of a long log would make late steps slower than early ones.
    let hasParts = keys.count < ValueView.maxDepth
    let kind = ViewedType.of(after).kind
    if hasParts, case .list = kind, let old = before as? any ComparableList,
      let new = after as? any ComparableList, let unequal = new.indicesUnequal(to: old)
    {
      return compareLists(old, new, unequal: unequal, at: path)
    }
    if hasParts, case .fields(let layout) = kind,
      let changed = layout.changedParts(from: before, to: after)
    {
      let isUnnamed = layout.isWrapper && (keys.isEmpty || !path.isEmpty)
      for (key, old, new) in changed {
        compare(old, new, key: key, at: isUnnamed ? path : Self.path(path, field: key))
      }
      return
    }
    let reduced = (after as? any ComparableMap)?.withoutEntries(equalIn: before)
    let old = ValueView(of: reduced?.other ?? before, depth: keys.count)
    let new = ValueView(of: reduced?.own ?? after, depth: keys.count)
    let isOtherCase = new.shape == .record && old.parts.first?.key != new.parts.first?.key
    if old.shape != new.shape || old.text != new.text || isOtherCase {
      record(path, before, after)
    } else if new.shape == .list {
      let pairs = zip(old.parts, new.parts).map { Self.areEqual($0.value, $1.value) }
      compareLists(old, new, unequal: pairs.indices.filter { !pairs[$0] }, at: path)
    } else if new.shape != .scalar, !compareByKey(old, new, at: path) {
      record(path, before, after)
    }
  }

  /// Returns false, and records nothing, if two keys have the same text or a map's order changes.
  private mutating func compareByKey(_ old: ValueView, _ new: ValueView, at path: String) -> Bool {
    // The name of a wrapper's only field, or of the outermost enum case, adds nothing.
    let isUnnamed =
      keys.isEmpty ? new.shape == .record && new.parts.count == 1 : new.isWrapper && !path.isEmpty
    func place(_ key: String) -> String {
      if isUnnamed { return path }
      return new.shape == .record || path.isEmpty ? Self.path(path, field: key) : "\(path)[\(key)]"
    }
    let before = Self.indicesByKey(old)
    let after = Self.indicesByKey(new)
    guard before.count == old.parts.count, after.count == new.parts.count else { return false }
    let kept = new.shape == .map && !path.isEmpty ? new.parts.compactMap { before[$0.key] } : []
    if kept != kept.sorted() { return false }
    for (key, value) in new.parts {
      if let index = before[key] {
        if new.shape != .set { compare(old.parts[index].value, value, key: key, at: place(key)) }
      } else if new.shape == .set {
        record(place(key), key: key, nil, "")
        changes[changes.count - 1].after = "added"
      } else {
        record(place(key), key: key, nil, value)
      }
    }
    for (key, value) in old.parts where after[key] == nil {
      record(place(key), key: key, value, nil)
    }
    return true
  }

  private static func path(_ path: String, field: String) -> String {
    path.isEmpty ? field : path + "." + field
  }

  private static func indicesByKey(_ view: ValueView) -> OrderedMap<String, Int> {
    var indices = OrderedMap<String, Int>()
    for (index, part) in view.parts.enumerated() { indices[part.key] = index }
    return indices
  }

  /// Compares two lists by index, unless removals and insertions explain them in fewer changes.
  /// The path of a removed element has its old index.
  private mutating func compareLists(
    _ old: any UntypedList, _ new: any UntypedList, unequal: [Int], at path: String
  ) {
    let common = min(old.count, new.count)
    var changed = unequal
    var removed = Array(common..<old.count)
    var inserted = Array(common..<new.count)
    let canShift = old.count != new.count || unequal.count > 2
    if canShift, let first = unequal.first, max(old.count, new.count) - first <= Self.maxShifted {
      let edits = (first..<new.count).map(new.element)
        .difference(from: (first..<old.count).map(old.element), by: Self.areEqual)
      if edits.count < changed.count + removed.count + inserted.count {
        changed = []
        removed = []
        inserted = []
        for edit in edits.removals + edits.insertions {
          switch edit {
          case .remove(let offset, _, _): removed.append(first + offset)
          case .insert(let offset, _, _): inserted.append(first + offset)
          }
        }
      }
    }
    for index in changed {
      compare(
        old.element(at: index), new.element(at: index), key: String(index), at: "\(path)[\(index)]")
    }
    for (earlier, index) in removed.enumerated() {
      record("\(path)[\(index)]", key: String(index - earlier), old.element(at: index), nil)
    }
    for index in inserted {
      record("\(path)[\(index)]", key: String(index), nil, new.element(at: index))
    }
  }

  /// False if the values differ or are not `Equatable`.
  private static func areEqual(_ first: Any, _ second: Any) -> Bool {
    func equalsSecond<Value: Equatable>(_ value: Value) -> Bool { second as? Value == value }
    guard let first = first as? any Equatable else { return false }
    return equalsSecond(first)
  }
}
