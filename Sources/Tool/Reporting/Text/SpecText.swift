import NocturneOutcomes

extension SpecResult {
  /// The coverage, such as `VoteOnce: 12 of 12 steps match, in 40 steps of nodes; …`.
  var coverageText: String {
    let refused = refusals.joined(separator: "; ")
    if runs == 0 { return "\(name) is NOT checked: \(refused)" }
    var parts = [
      steps == 0 && firstMismatch == nil
        ? "\(name): the mapping only stutters"
        : "\(name): \(commas: matched) of \(Int(clamping: steps), of: "step") match"
    ]
    // Random walks store no states.
    if let states, states > 0 {
      parts[0] += " in \(commas: states) states, searched without reduction"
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
  func mismatchRows(isBrief: Bool) -> [Block] {
    guard let mismatch = firstMismatch else { return [] }
    func rows(_ title: String, _ texts: [String]) -> [Block] {
      guard isBrief else { return Block.rows(title, texts) }
      let shown = texts.count > 4 ? texts.prefix(3) + ["… --verbose shows all"] : texts
      return Block.rows(title, shown.map { Text.truncated($0, to: Text.width - 12) })
    }
    let seed = mismatch.seed.map { " of seed \($0)" } ?? ""
    let instance = mismatch.instance == 0 ? "" : ", instance \(mismatch.instance)"
    let step = "step \(commas: mismatch.step)\(seed)"
    return rows("mismatch", ["\(name)\(instance), at \(step): \(mismatch.action)"])
      + rows("nearest", [mismatch.nearest ?? mismatch.reason])
      + [.indented { Block.lines(mismatch.place) }]
      + rows("values", mismatch.values.map { "\($0.path) = \($0.value)" })
      + rows(
        "changed",
        mismatch.changes.map { "\($0.path): \($0.before ?? "none") -> \($0.after ?? "none")" })
  }
}

extension [SpecResult] {
  /// One row of coverage for each module.
  var coverageRows: [Block] { Block.rows("spec", map(\.coverageText)) + [.texts(flatMap(\.texts))] }

  /// The same rows for one screen.
  var briefRows: [Block] {
    enumerated().map {
      Block.list(
        $0 == 0 ? "spec" : "", $1.coverageText.split(separator: "; ").map(String.init),
        separator: "; ", lines: count > 1 ? 1 : 3)
    } + [.texts(flatMap(\.texts))]
  }

  /// The coverage, and every mismatch in full.
  var detailedRows: [Block] { coverageRows + flatMap { $0.mismatchRows(isBrief: false) } }

  /// The module with the earliest mismatch.
  var firstMismatched: SpecResult? {
    func position(_ spec: SpecResult) -> (UInt64, UInt64) {
      (spec.firstMismatch?.seed ?? 0, spec.firstMismatch?.step ?? 0)
    }
    return filter { $0.firstMismatch != nil }.min { position($0) < position($1) }
  }
}

extension Block {
  /// Says which text of the TLA+ modules was used, given ``SpecResult/texts``.
  static func texts(_ origins: [String]) -> Block {
    let own = origins.filter { $0 != "built-in" }.withoutDuplicates.sorted()
    let rest =
      origins.contains("built-in") ? [own.isEmpty ? "built-in" : "the rest is built-in"] : []
    let parts = (own.isEmpty ? [] : ["your " + own.joined(separator: ", ")]) + rest
    return .row("TLA+ text", parts.joined(separator: "; "))
  }
}
