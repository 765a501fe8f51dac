import NocturneDeterminism
import NocturneOutcomes

// What stopped or limited a case, as far as its plan and its measurements show that.
extension CaseReport {
  /// A clause such as `replica 0 was down`.
  func describe(fault window: FaultWindow) -> String {
    setup?.fault(in: window)?.text ?? "\(window.nodes) had a fault (\(window.kind))"
  }

  /// The longest outage, if it is a stall. Away from the start of a fault, it must last a second.
  var notableOutage: Outage? {
    guard let outage = measured.outage, outage.length > measured.ordinaryWait else { return nil }
    let followsFault: Bool = faults(during: outage).contains {
      !$0.isConstant && outage.from <= $0.from + outage.length
    }
    return followsFault || outage.length >= .seconds(1) ? outage : nil
  }

  private func faults(during outage: Outage) -> [FaultWindow] {
    (measured.windows ?? []).filter { $0.from < outage.until && outage.from < $0.until }
  }

  /// Says who got no answer for a long time, and why if that follows; nil if nobody stalled.
  var stallSentence: String? {
    let isolation: (gap: Ticks, sentence: String)? = isolation
    guard let outage = notableOutage else { return isolation?.sentence }
    let subject = measured.load.rejected > 0 ? "No request was served" : "No client got an answer"
    let seed: String = runs > 1 ? " in the worst seed" : ""
    let end: String = outage.isOpen ? ", until the end of the run" : ""
    let start = "\(subject) for \(NumberFormat.readable(outage.length))\(seed)\(end)"
    if let reason = reason(for: outage) {
      return "\(start): \(reason)" + (isolation.map { " " + $0.sentence } ?? "")
    }
    // While some clients are cut off, a pause between the others' requests looks like an outage.
    if let isolation, isolation.gap > outage.length { return isolation.sentence }
    return start + circumstances(of: outage) + "."
  }

  /// The longest wait during a partition that has cut some clients off from a quorum that existed.
  private var isolation: (gap: Ticks, sentence: String)? {
    guard let setup else { return nil }
    for window in windowsByGap {
      let own: [CaseSetup.Stretch] = setup.stretches.filter {
        $0.faultsOfClients.contains(where: window.isSameFault)
          && $0.connectedReplicas >= setup.quorum && $0.isolatedClients < setup.clients
      }
      guard let gap = window.longestGap, gap > measured.ordinaryWait, gap * 2 >= own.length,
        let count = own.map(\.isolatedClients).min()
      else { continue }
      let time: String = NumberFormat.readable(gap) + (window.isGapOpen ? " or more" : "")
      let share = "\(commas: count) of \(setup.clients, of: "client")"
      let cause = "\(list(own.flatMap(\.faultsOfClients))), so \(share) could not reach a quorum"
      return (gap, "Some clients got no answer for \(time): \(cause).")
    }
    return nil
  }

  /// Nil unless the planned faults have left the clients without a quorum for much of the outage.
  private func reason(for outage: Outage) -> String? {
    guard let setup else { return nil }
    // Retries can make an outage several times as long as its cause. But a system that has served
    // for most of that time did not depend on it.
    func explaining(_ isFatal: (CaseSetup.Stretch) -> Bool) -> [CaseSetup.Stretch] {
      let own: [CaseSetup.Stretch] = setup.stretches(during: outage).filter(isFatal)
      let overlap: Ticks = own.reduce(.zero) {
        $0 + (min($1.until, outage.until) - max($1.from, outage.from))
      }
      return overlap * 3 >= outage.length && overlap * 2 >= own.length ? own : []
    }
    func ending(after stretches: [CaseSetup.Stretch]) -> String {
      let delay: Ticks = outage.until - (stretches.last?.until ?? .never)
      return outage.isOpen || delay * 10 < outage.length
        ? "." : ". Answers came back \(NumberFormat.readable(delay)) later."
    }
    let lacking: [CaseSetup.Stretch] = explaining { $0.connectedReplicas < setup.quorum }
    if let connected = lacking.map(\.connectedReplicas).max() {
      return "\(list(lacking.flatMap(\.faultsOfReplicas))), and the remaining "
        + "\(setup.share(connected)) no quorum (it takes \(setup.quorum))\(ending(after: lacking))"
    }
    let cut: [CaseSetup.Stretch] = explaining { $0.isolatedClients == max(setup.clients, 1) }
    if cut.isEmpty { return nil }
    return "\(list(cut.flatMap(\.faultsOfClients))), so no client could reach a quorum"
      + ending(after: cut)
  }

  /// The time of an outage and the faults at that time. It blames none of them.
  private func circumstances(of outage: Outage) -> String {
    let planned: [FaultWindow] = faults(during: outage)
    let drawn: [String] = setup?.drawn.isEmpty == false ? ["values that its seed drew"] : []
    let others: [String] = (setup?.otherFaults ?? []) + drawn
    let also: String =
      others.isEmpty ? "" : "; the run also had " + others.prefix(2).joined(separator: " and ")
    if planned.isEmpty { return ", from \(NumberFormat.readable(outage.from)) on" + also }
    // Only with a single fault is the number of connected replicas exact.
    guard let setup, planned.count == 1, others.isEmpty,
      setup.faults.count < FaultWindow.maxPerRun,
      let connected = setup.stretches(during: outage).map(\.connectedReplicas).min(),
      setup.quorum <= connected, connected < setup.replicas
    else { return " while \(list(planned))\(also)" }
    return " while \(list(planned)), although \(setup.share(connected)) still a quorum"
  }

  /// The first two faults with their times, and the number of the others.
  private func list(_ windows: [FaultWindow]) -> String {
    let severe: [FaultWindow] = setup?.stretches.flatMap(\.faultsOfReplicas) ?? []
    let texts: [String] = windows.failedFirst { !severe.contains(where: $0.isSameFault) }.map {
      "\(describe(fault: $0)) \($0.periodText)"
    }.withoutDuplicates
    let more: String = texts.count > 2 ? ", with \(texts.count - 2, of: "further fault")" : ""
    return texts.prefix(2).joined(separator: " and ") + more
  }

  /// What stopped or limited the system. With `isAlways`, also says if it kept up.
  func causeSentence(isAlways: Bool) -> String? {
    let stall: String? = stallSentence
    let limit: String? =
      stall != nil && bottleneck?.resource == "faults" ? overloadText : bottleneckText
    let sentences: [String?] = [stall, limit.map { "The system was limited by \($0)." }]
    if stall != nil || limit != nil { return sentences.compactMap(\.self).joined(separator: " ") }
    return isAlways && measured.throughput.keepsUp == true
      ? "The system kept up with its load." : nil
  }
}

extension [CaseSetup.Stretch] {
  fileprivate var length: Ticks { reduce(.zero) { $0 + ($1.until - $1.from) } }
}

extension CaseSetup {
  fileprivate func stretches(during outage: Outage) -> [Stretch] {
    stretches.filter { $0.from < outage.until && outage.from < $0.until }
  }

  /// Such as `4 of 7 replicas are`.
  fileprivate func share(_ count: Int) -> String {
    "\(count) of \(replicas, of: "replica") \(count == 1 ? "is" : "are")"
  }
}

extension [CaseReport] {
  /// The causes of the first cases that have one. Failed cases and long outages come first.
  func causes(atMost count: Int, _ sentence: (CaseReport) -> String?) -> [String] {
    let ranked = enumerated().sorted { left, right in
      func rank(_ each: (offset: Int, element: CaseReport)) -> (Int, Ticks, Int) {
        (each.element.isMet ? 0 : 1, each.element.notableOutage?.length ?? .zero, -each.offset)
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
