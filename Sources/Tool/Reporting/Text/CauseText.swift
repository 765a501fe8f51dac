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
    let seed: String = runs > 1 ? " in the worst seed" : ""
    let end: String = outage.isOpen ? ", until the end of the run" : ""
    let start = "No client got an answer for \(NumberFormat.readable(outage.length))\(seed)\(end)"
    if let reason = reason(for: outage) {
      return "\(start): \(reason)." + (isolation.map { " " + $0.sentence } ?? "")
    }
    // While some clients are cut off, a pause between the others' requests looks like an outage.
    if let isolation, isolation.gap > outage.length { return isolation.sentence }
    return start + circumstances(of: outage) + "."
  }

  /// The longest wait during a fault that has cut some clients off from a quorum that existed.
  private var isolation: (gap: Ticks, sentence: String)? {
    guard let setup else { return nil }
    for window in windowsByGap {
      guard let gap = window.longestGap, gap > measured.ordinaryWait,
        let fault = setup.fault(in: window), fault.timeWithoutQuorum == .zero,
        (1..<max(setup.clients, 1)).contains(fault.isolatedClients)
      else { continue }
      let time: String = NumberFormat.readable(gap) + (window.isGapOpen ? " or more" : "")
      return (
        gap,
        "Some clients got no answer for \(time): \(list([window])), so "
          + "\(commas: fault.isolatedClients) of \(setup.clients, of: "client") could not reach a quorum."
      )
    }
    return nil
  }

  /// Nil unless the planned faults rule out any answer, and the outage lasts half that time.
  private func reason(for outage: Outage) -> String? {
    guard let setup else { return nil }
    let planned: [CaseSetup.PlannedFault] = faults(during: outage).compactMap(setup.fault(in:))
    let fatal: [CaseSetup.PlannedFault] = planned.filter {
      $0.hitsReplicas && $0.timeWithoutQuorum > .zero
        && (outage.isOpen || outage.length * 2 >= $0.timeWithoutQuorum)
    }
    if let connected = fatal.compactMap(\.connectedReplicas).min() {
      return "\(list(fatal.map(\.window))), and \(setup.share(connected)) no quorum "
        + "(it takes \(setup.quorum))"
    }
    guard setup.clients > 0,
      let cut = planned.first(where: {
        $0.isolatedClients == setup.clients && $0.timeWithoutQuorum == .zero
      })
    else { return nil }
    return "\(list([cut.window])), so no client could reach a quorum"
  }

  /// The time of an outage and the faults at that time. It blames none of them.
  private func circumstances(of outage: Outage) -> String {
    let planned: [FaultWindow] = faults(during: outage)
    let others: [String] =
      (setup?.otherFaults ?? []) + (setup?.drawn.isEmpty == false ? ["what the seed drew"] : [])
    let also: String =
      others.isEmpty ? "" : "; the run also had " + others.prefix(2).joined(separator: " and ")
    if planned.isEmpty {
      return ", from \(NumberFormat.readable(outage.from)) on" + also
    }
    guard let setup, let fault = setup.fault(in: planned[0]), fault.isAlone, fault.hitsReplicas,
      fault.timeWithoutQuorum == .zero, let connected = fault.connectedReplicas
    else { return " while \(list(planned))\(also)" }
    return " while \(list(planned)), although \(setup.share(connected)) still a quorum"
  }

  /// The first two faults with their times, and the number of the others.
  private func list(_ windows: [FaultWindow]) -> String {
    func isMild(_ window: FaultWindow) -> Bool { setup?.fault(in: window)?.hitsReplicas != true }
    let texts: [String] = windows.failedFirst(isMet: isMild).map {
      "\(describe(fault: $0)) \($0.periodText)"
    }
    let more: String = texts.count > 2 ? ", with \(texts.count - 2, of: "further fault")" : ""
    return texts.prefix(2).joined(separator: ", and ") + more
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

extension CaseSetup {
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
