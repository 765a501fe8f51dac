import Outcomes

// Prints the causal history of a violation.
extension TextReport {
  /// The maximum number of facts shown per step.
  private static let maxFacts = 4
  /// The maximum number of changed fields shown per step.
  private static let maxChanges = 3

  mutating func add(_ past: CausalPast) {
    let whole = UInt64(past.steps.count) + past.leftOut + past.cut
    var head =
      "causal history: \(Quantity.count(whole)) of the \(Quantity.count(past.events)) events until then"
    let hidden = [(past.leftOut, "that changed nothing"), (past.cut, "that came earlier")]
      .filter { $0.0 > 0 }.map { "\(Quantity.count($0.0)) \($0.1)" }
    if !hidden.isEmpty { head += "; not shown: " + hidden.joined(separator: ", ") }
    add(Text.wrapped(head, indent: 4, hanging: 6))
    let width = past.steps.map { Text.columns("#\($0.step)") }.max() ?? 0
    let times = past.steps.map { Quantity.milliseconds($0.microseconds) }
    let timeWidth = times.map(Text.columns).max() ?? 0
    let indent = 4 + width + 2 + timeWidth + 2
    for (step, time) in zip(past.steps, times) {
      let number = "#\(step.step)"
      let margin =
        "    " + Text.spaces(width - Text.columns(number)) + number + "  "
        + Text.spaces(timeWidth - Text.columns(time)) + time + "  "
      let isSeen = past.violating.contains(step.step)
      let words = Self.describe(step, in: past) + (isSeen ? "  ← here" : "")
      add(Text.cut(margin + words, to: Text.width))
      addDetails(step, indent: indent)
    }
  }

  private mutating func addDetails(_ step: TraceEntry, indent: Int) {
    let margin = Text.spaces(indent + 2)
    for fact in step.facts.prefix(Self.maxFacts) {
      add(Text.cut(margin + Text.short(fact), to: Text.width))
    }
    if step.facts.count > Self.maxFacts {
      add(margin + "… and \(Quantity.of(step.facts.count - Self.maxFacts, "fact", "facts")) more")
    }
    // Modified fields are more informative than new fields, so they come first.
    let known = step.changes.filter { $0.before != nil }
    let changes = known + step.changes.filter { $0.before == nil }
    if changes.isEmpty { return }
    var text = changes.prefix(Self.maxChanges).map { Self.words($0) }.joined(separator: "; ")
    if changes.count > Self.maxChanges { text += "; … \(changes.count - Self.maxChanges) more" }
    add(Text.wrapped(text, indent: indent + 2, hanging: indent + 4))
  }

  /// Describes an event and its cause: `replica 1: PREPARE view 0 slot 1 from replica 2 (#14)`.
  private static func describe(_ step: TraceEntry, in past: CausalPast) -> String {
    let origin = step.causes?.origin ?? 0
    let cause = origin > 0 ? " (#\(origin))" : ""
    var step = step
    // Under Twins, only the send event identifies which copy of the node was the sender.
    if step.from != nil { step.from = past.steps.first { $0.step == origin }?.node ?? step.from }
    let mark =
      step.forged.map { ", Byzantine, forged by \($0)" } ?? (step.isLiars ? ", Byzantine" : "")
    return Text.printable("\(step.node): \(step.input)\(mark)\(cause)")
  }

  static func words(_ change: StateChange) -> String {
    let path = Text.printable(change.path)
    let before = change.before.map { Text.cut(Text.short($0), to: 20) }
    let after = change.after.map { Text.cut(Text.short($0), to: 20) }
    return switch (before, after) {
    case (let before?, let after?): "\(path): \(before) → \(after)"
    case (nil, let after?): "\(path): \(after)"
    case (_, nil): "\(path): gone"
    }
  }
}
