import NocturneDeterminism
import NocturneOutcomes

// What stopped or limited a case, as far as its plan and its measurements show that.
extension CaseReport {
  /// A clause such as `replica 0 was down`.
  func describe(fault window: FaultWindow) -> String {
    setup?.fault(in: window)?.text ?? "\(window.nodes) had a fault (\(window.kind))"
  }

  /// The fault that overlaps the longest outage. Of several, one that takes the quorum away.
  var worstOutage: FaultWindow? {
    func rank(_ window: FaultWindow) -> (Ticks, Ticks, Ticks) {
      let lack: Ticks = setup?.fault(in: window)?.timeWithoutQuorum ?? .zero
      return (window.outage ?? .zero, lack, window.isConstant ? .zero : window.from + Ticks(1))
    }
    return (measured.windows ?? []).filter { $0.outage != nil }.max { rank($0) < rank($1) }
  }

  /// The length of the longest outage, such as `24.7 s`.
  var outageLengthText: String? {
    worstOutage.flatMap { window in
      window.outage.map { (window.isOutageOpen ? "≥ " : "") + NumberFormat.readable($0) }
    }
  }

  /// A sentence about the longest time without answers; nil if no fault has stalled a client.
  var stallSentence: String? {
    let seed: String = runs > 1 ? " in the worst seed" : ""
    if let window = worstOutage, let outage = window.outage {
      let end: String = window.isOutageOpen ? ", until the end of the run" : ""
      return "No client got an answer for \(NumberFormat.readable(outage))\(seed)\(end): "
        + "\(describe(fault: window)) \(window.periodText)\(quorumClause(window, outage))."
    }
    let ordinary = Ticks(measured.clientLatency?.histogram.min ?? 0) * FaultWindow.stallFactor
    guard let window = windowsByGap.first, let gap = window.longestGap, gap > ordinary, let setup
    else { return nil }
    let isolated: Int = setup.fault(in: window)?.isolatedClients ?? 0
    let reason: String =
      isolated == 0
      ? "" : ", so \(commas: isolated) of \(setup.clients, of: "client") could not reach a quorum"
    return "The service went on, but some clients got no answer for up to "
      + "\(NumberFormat.readable(gap))\(window.isGapOpen ? " or more" : ""): "
      + "\(describe(fault: window)) \(window.periodText)\(reason)."
  }

  /// Blames the quorum only if the outage is at least half as long as the time without one.
  private func quorumClause(_ window: FaultWindow, _ outage: Ticks) -> String {
    guard let setup, let fault = setup.fault(in: window), let connected = fault.connectedReplicas
    else { return "" }
    let share = "\(connected) of \(setup.replicas, of: "replica") \(connected == 1 ? "is" : "are")"
    let lack: Ticks = fault.timeWithoutQuorum
    if lack > .zero {
      guard outage * 2 >= lack || window.isOutageOpen else { return "" }
      let isWhole: Bool = lack == min(window.until, setup.duration) - window.from
      let time: String =
        isWhole ? "" : "for \(NumberFormat.readable(lack)) together with other faults, "
      return ", and \(time)\(share) no quorum (it takes \(setup.quorum))"
    }
    if fault.isolatedClients == setup.clients, setup.clients > 0 {
      return ", so no client could reach a quorum"
    }
    return connected == setup.replicas ? "" : ", although \(share) still a quorum"
  }

  /// What stopped or limited the system. With `isAlways`, also says that nothing did.
  func causeSentence(isAlways: Bool) -> String? {
    let isOwn: Bool = bottleneck?.resource != "faults" || stallSentence == nil
    let limit: String? = (isOwn ? bottleneckText : overloadText).map {
      "The system was limited by \($0)."
    }
    let sentences: [String] = [stallSentence, limit].compactMap(\.self)
    guard sentences.isEmpty else { return sentences.joined(separator: " ") }
    guard isAlways, measured.throughput.keepsUp == true else { return nil }
    return "The system kept up with its load, and "
      + (measured.windows?.isEmpty == false ? "no fault stopped it." : "nothing stopped it.")
  }
}

extension [CaseReport] {
  /// The causes of the first cases that have one. Failed cases and long outages come first.
  func causes(atMost count: Int, _ sentence: (CaseReport) -> String?) -> [String] {
    let ranked = enumerated().sorted { left, right in
      func rank(_ each: (offset: Int, element: CaseReport)) -> (Int, Ticks, Int) {
        (each.element.isMet ? 0 : 1, each.element.worstOutage?.outage ?? .zero, -each.offset)
      }
      return rank(left) > rank(right)
    }
    var texts: [String] = []
    for (_, item) in ranked where texts.count < count {
      guard let text = sentence(item) else { continue }
      texts.append(self.count == 1 ? text : "In case \(item.name), \(text.withSmallInitial)")
    }
    return texts
  }
}

extension String {
  var withSmallInitial: String { prefix(1).lowercased() + dropFirst() }
}

extension FaultWindow {
  /// Such as `from 20 s to 40 s`.
  var periodText: String {
    if isConstant { return "for the whole run" }
    let start: String = NumberFormat.seconds(from.microseconds)
    return until == .never
      ? "from \(start) on" : "from \(start) to \(NumberFormat.seconds(until.microseconds))"
  }
}
