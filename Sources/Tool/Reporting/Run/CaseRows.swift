import NocturneDeterminism
import NocturneOutcomes

// The figures of a case, as rows of one screen.
extension CaseReport {
  /// The most important rows come first, because the last may not fit.
  @Blocks var figureRows: [Block] {
    trapsRow
    faultsRow
    if measured.load.offered > 0 { Block.row("requests", requestsText) }
    let client = measured.mainLatency.flatMap { $0.all.isEmpty ? nil : $0 }
    if let client {
      // A latency must not be shown without the defaults behind it.
      Block.stack {
        Block.row("latency", client.summary)
        timeRow
        [self].premiseRows
      }
    }
    if client != nil, measured.load.offered > 0 {
      Block.row(
        "throughput", "\(NumberFormat.milliTo1Decimal(perSecondMilli)) requests/s \(windowText)")
    }
    Block.rows("limited by", [bottleneckText, overloadText].compactMap(\.self))
    if rangeOverSeeds("availability")?.values.lowerBound != 1_000_000_000 {
      Block.row("available", availabilityText ?? "")
    }
    Block.row("longest gap", longestGapText ?? "")
    Block.row("messages", messagesText).brief
    partRows(aroundFaults: true)
    Block.row("modes", modesText ?? "").brief
    Block.row("counters", counterTotalsText).brief
    gaugeTexts.prefix(2).map { Block.row("gauge", $0) }
    let others = measured.wholeLatencies.filter {
      $0.stage != client?.stage && !$0.all.isEmpty
    }
    Block.rows("stages", others.map(\.summary))
  }

  var trapsRow: [Block] {
    traps.isEmpty ? [] : [.row("seeds", "\(runs) ran to the end, \(traps.count) trapped")]
  }

  var faultsRow: Block {
    let counts = measured.faults.enumerated().map { index, fault in
      let share = "\(commas: fault.effective) of \(commas: fault.injected)"
      return index == 0 ? "\(fault.kind) had an effect \(share) times" : "\(fault.kind) \(share)"
    }
    return counts.isEmpty ? .row("faults", "none") : .list("faults", counts)
  }

  /// The longest phases of a request. If the system names none, the use of the hardware.
  var timeRow: Block {
    let requests = max(measured.clientLatency?.histogram.count ?? 0, 1)
    var named = measured.phases
    // The first phase begins when the request is due, and so includes its wait for a free lane.
    if let first = named.first?.name, first != "queue" { named[0].name = "queues and " + first }
    let phases = named.filter { $0.value >= requests }.sorted { $0.value > $1.value }
      .map {
        "\(NumberFormat.milliTo1Decimal($0.value / requests)) ms in \($0.name.replacing(": ", with: " "))"
      }
    return phases.isEmpty ? .list("busy", hardwareTexts) : .list("time spent", phases, lines: 1)
  }

  var hardwareTexts: [String] {
    measured.hardwareUse.filter { $0.percent > 0 }.map {
      "\($0.resource) \($0.percent) % (\($0.node))"
    }
  }
}

extension [CaseReport] {
  /// The times behind the latencies that the user has not chosen, or cannot choose.
  var premiseRows: [Block] {
    let isFree: Bool = contains {
      $0.setup?.computesInNoTime == true && $0.measured.mainLatency?.all.isEmpty == false
    }
    let note: String = "a program's computing takes no time, so the figures count only its waits"
    return [defaultsRow] + (isFree ? [.row("computing", note)] : [])
  }

  private var defaultsRow: Block {
    let measured = filter { $0.load.completed > 0 }
    let texts = measured.flatMap(\.defaults).withoutDuplicates.map { field in
      let isInAll = measured.allSatisfy { $0.defaults.contains(field) }
      return "\(field.path) (\(field.value)\(isInAll ? "" : ", in some cases"))"
    }
    return .row("defaults", texts.isEmpty ? "" : "you did not set " + texts.joined(separator: ", "))
  }
}

extension LatencyRecord {
  fileprivate var summary: String {
    let figures = [
      ("mean", mean), ("p50", percentileIfEnoughSamples(.p50)),
      ("p99", percentileIfEnoughSamples(.p99)), ("max", all.max),
    ]
    let parts = figures.compactMap { name, value in
      value.map { "\(name) \(lowerBoundPrefix)\(NumberFormat.milliseconds($0))" }
    }
    return "\(stage): " + parts.joined(separator: ", ")
  }
}
