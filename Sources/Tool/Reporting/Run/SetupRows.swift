import NocturneDeterminism
import NocturneOutcomes

extension [CaseReport] {
  /// What the cases have simulated, with a heading; empty for the results of 0.2.0.
  ///
  /// - Parameter withLoad: False if the command has chosen the load and the duration.
  @Blocks func setupBlocks(withLoad: Bool = true) -> [Block] {
    if contains(where: { $0.setup != nil }) {
      Block.paragraph("What was simulated", .strong)
      setupRows(withLoad: withLoad)
    }
  }

  @Blocks func setupRows(withLoad: Bool = true) -> [Block] {
    row("system") { "\($0.system), with \($0.nodesText)" }
    row("stake", \.stakeText)
    row("regions", \.regionsText)
    row("network", \.network)
    row("hardware", \.hardware)
    if withLoad {
      row("load", ending: offeredText) { $0.loads.joined(separator: "; ") }
      row("duration") { setup in
        let warmup: String =
          setup.warmup == .zero ? "" : ", with a warm-up of \(durationText(setup.warmup))"
        return "\(durationText(setup.duration)) of simulated time\(warmup)"
      }
    }
    row("also") { $0.otherFaults.joined(separator: ", ") }
    row("drawn") { $0.drawn.isEmpty ? "" : "each seed draws " + Text.list($0.drawn, within: 80) }
  }

  /// The requests that were due in one run, such as `; 1,171 requests in a run`.
  private var offeredText: String {
    let counts: [UInt64] = map { $0.load.offered / Swift.max($0.runs, 1) }
    guard let fewest = counts.min(), let most = counts.max(), most > 0 else { return "" }
    let range: String = fewest == most ? "" : "\(commas: fewest) to "
    return "; \(range)\(most, of: "request") in a run"
  }

  private func row(_ label: String, ending: String = "", _ text: (CaseSetup) -> String) -> Block {
    let joined: String = describe(text)
    return .row(label, joined.isEmpty ? "" : joined + ending)
  }

  /// One text if the cases agree, and else the first few, each with its cases.
  private func describe(_ text: (CaseSetup) -> String) -> String {
    let own: [(name: String, text: String)] = compactMap { item in
      item.setup.map { (item.name, text($0)) }
    }
    let distinct: [String] = own.map(\.text).withoutDuplicates
    if distinct.count < 2 { return distinct.first ?? "" }
    let texts: [String] = distinct.filter { !$0.isEmpty }
    // The cases of a sweep differ in a few words, which are enough.
    let words: [[Substring]] = texts.map { $0.split(separator: " ") }
    let differing: [Int] = words[0].indices.filter { index in
      words.contains { $0.count == words[0].count && $0[index] != words[0][index] }
    }
    if texts.count == distinct.count, differing.count == 1,
      words.allSatisfy({ $0.count == words[0].count })
    {
      var merged: [String] = words[0].map(String.init)
      let comma: String = merged[differing[0]].hasSuffix(",") ? "," : ""
      let values: [String] = words.map { String($0[differing[0]].dropLast(comma.count)) }
      let shown: [String] = values.count > 8 ? values.prefix(6) + ["…"] + values.suffix(1) : values
      merged[differing[0]] =
        shown.dropLast().joined(separator: ", ") + " or " + shown[shown.count - 1] + comma
      return merged.joined(separator: " ")
    }
    let shown: [String] = texts.prefix(3).map { text in
      "\(text), in \(Text.cases(own.filter { $0.text == text }.map(\.name), within: 30))"
    }
    let more: [String] = texts.count > 3 ? ["and \(texts.count - 3) more"] : []
    return (shown + more).joined(separator: " · ")
  }
}

extension CaseSetup {
  /// Such as `7 replicas (5 are a quorum) and 200 clients`.
  fileprivate var nodesText: String {
    nodes.enumerated().map { index, group in
      let isVoting: Bool = index == nodes.firstIndex { $0.count == replicas } && replicas > 1
      let need: String =
        stake.isEmpty ? "\(quorum)" : "a stake of \(quorum), out of \(stake.reduce(0, +))"
      return group.text + (isVoting ? " (a quorum is \(need))" : "")
    }.joined(separator: " and ")
  }

  fileprivate var stakeText: String { Text.list(stake.map { "\($0)" }, within: 80) }

  fileprivate var regionsText: String {
    let texts: [String] = regions.map {
      let groups: [String] = $0.nodes.map { $0.text + ($0.stake.map { " (stake \($0))" } ?? "") }
      return "\($0.name): " + groups.joined(separator: ", ")
    }
    return (texts.prefix(5) + (texts.count > 5 ? ["and \(texts.count - 5) more"] : []))
      .joined(separator: "; ")
  }
}

extension CaseSetup.Nodes {
  fileprivate var text: String { NumberFormat.pluralised(count, singular, plural) }
}
