import Outcomes

extension SpecResult {
  /// The coverage, such as `VoteOnce: 12 of 12 steps match, in 40 steps of nodes; …`.
  var coverageText: String {
    let refused = refusals.joined(separator: "; ")
    if runs == 0 { return "\(name) is NOT checked: \(refused)" }
    var parts = [
      steps == 0 && firstMismatch == nil
        ? "\(name): the mapping only stutters"
        : "\(name): \(NumberFormat.withCommas(matched)) of \(NumberFormat.pluralised(Int(clamping: steps), "step")) match"
    ]
    // Random walks store no states.
    if let states, states > 0 {
      parts[0] += " in \(NumberFormat.withCommas(states)) states, searched without reduction"
    }
    parts.append(
      invariants.isEmpty
        ? "NO invariant is checked" : "invariants: " + invariants.joined(separator: ", "))
    parts.append(
      uncoveredActions.isEmpty
        ? "every action is covered" : "never matched: " + uncoveredActions.joined(separator: ", "))
    if !refusals.isEmpty { parts.append("some runs are NOT checked: \(refused)") }
    if !omissions.isEmpty { parts.append("NOT covered: " + omissions.joined(separator: ", ")) }
    return parts.joined(separator: "; ")
  }

  /// The first mismatch: the step, the nearest action, its false conjunct, and the values.
  ///
  /// - Parameter isBrief: Whether to show only a few values and changes, each on one line.
  func mismatchLines(isBrief: Bool) -> [String] {
    guard let mismatch = firstMismatch else { return [] }
    func rows(_ title: String, _ texts: [String]) -> [String] {
      let shown = isBrief && texts.count > 4 ? texts.prefix(3) + ["… --verbose shows all"] : texts
      return shown.enumerated().flatMap { index, text in
        let brief = isBrief ? Text.truncated(text, to: Text.width - 12) : text
        var lines = Text.wrapped(brief, indent: 12, hanging: 14)
        if index == 0, let first = lines.first { lines[0] = title + first.dropFirst(title.count) }
        return lines
      }
    }
    let seed = mismatch.seed.map { " of seed \($0)" } ?? ""
    let instance = mismatch.instance == 0 ? "" : ", instance \(mismatch.instance)"
    let step = "step \(NumberFormat.withCommas(mismatch.step))\(seed)"
    return rows("mismatch", ["\(name)\(instance), at \(step): \(mismatch.action)"])
      + rows("nearest", [mismatch.nearest ?? mismatch.reason])
      + mismatch.place.map { Text.printable("  " + $0) }
      + rows("values", mismatch.values.map { "\($0.path) = \($0.value)" })
      + rows(
        "changed",
        mismatch.changes.map { "\($0.path): \($0.before ?? "none") -> \($0.after ?? "none")" })
  }
}

extension [SpecResult] {
  /// One row of coverage for each module.
  var coverageLines: [String] {
    enumerated().flatMap { index, spec in
      var lines = Text.wrapped(spec.coverageText, indent: 12, hanging: 12)
      if index == 0 { lines[0] = "spec" + lines[0].dropFirst(4) }
      return lines
    }
  }

  /// The coverage, and every mismatch in full.
  var detailedLines: [String] { coverageLines + flatMap { $0.mismatchLines(isBrief: false) } }

  /// The details for a page; empty without modules.
  var markup: Markup {
    let lines = detailedLines.map { "\($0)\n" as Markup }
    return isEmpty ? "" : "<pre>\(lines)</pre>"
  }

  /// The module with the earliest mismatch.
  var firstMismatched: SpecResult? {
    func position(_ spec: SpecResult) -> (UInt64, UInt64) {
      (spec.firstMismatch?.seed ?? 0, spec.firstMismatch?.step ?? 0)
    }
    return filter { $0.firstMismatch != nil }.min { position($0) < position($1) }
  }
}
