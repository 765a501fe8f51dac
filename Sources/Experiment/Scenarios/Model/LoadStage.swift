import NocturneDeterminism
import NocturneOutcomes

/// An entry of `stages:`: a stretch of an open load, with a constant or a changing rate.
struct LoadStage: Hashable, Sendable {
  /// A rate that may be zero.
  struct Level: Hashable, Sendable {
    /// Nil for zero.
    var rate: Rate?

    /// The requests in `LoadCurve.period`, rounded down.
    var steps: UInt64 {
      guard let rate else { return 0 }
      return UInt64(
        clamping: UInt128(rate.count) * LoadCurve.request / UInt128(rate.span.microseconds))
    }

    var text: String { rate?.description ?? "0/s" }

    fileprivate static let type: FieldType<Self> = .scalar(
      "a rate", example: "200/s", pattern: "^0$|^\(Decimal.pattern) ?(/|per ).+$",
      parse: { (text, _) throws(ScalarParseError) -> Self in
        if let (number, unit) = Decimal.parsePrefix(of: text[...]), number.coefficient == 0 {
          if !unit.isEmpty { _ = try Rate(parsing: "1" + unit) }
          return Self()
        }
        let level = Self(rate: try Rate(parsing: text))
        if (1...LoadCurve.maxRate).contains(level.steps) { return level }
        throw ScalarParseError(
          .outOfRange, "'\(text.prefix(60))' is out of range",
          hint: "a stage has 0/s, or from 1 per 1000 d to 100000000/s")
      }, write: \.text)
  }

  var duration = Ticks(1)
  var rate: Level?
  var target: Level?

  static var all: FieldType<[Named<Self>]> {
    var type: FieldType<[Named<Self>]> = byName
    type.read = { node, context in
      if case .mapping = node.content { return byName.read(node, context) }
      return context.refuse(
        .wrongShape, node.location, "expected stages with names, found \(node.noun)",
        hint: "write 'stages: {ramp: {duration: 5 s, rampTo: 10/s}, plateau: {duration: 20 s}}'")
    }
    return type
  }

  private static let byName: FieldType<[Named<Self>]> = .dictionary(
    from: "names of stages",
    to: .mapping("a stage of a load", Self()) {
      Field("duration", \.duration, .positiveDuration, .required).about("How long the stage lasts.")
      Field("rate", \.rate, Level.type, ifNil: "that at the end of the stage before, or 0/s")
        .about("How often one client sends at the start of the stage.")
      Field("rampTo", \.target, Level.type, ifNil: "the rate stays")
        .about("The rate at the end of the stage, which it approaches evenly.")
    })
}

extension ClientLoadSettings {
  /// A stage with its times in the run, and the rates that it has at both.
  struct TimedStage {
    let name: String
    let time: Range<Ticks>
    let first: LoadStage.Level
    let last: LoadStage.Level
  }

  var timedStages: [TimedStage] {
    var timed: [TimedStage] = []
    for stage in stages {
      let from: Ticks = timed.last?.time.upperBound ?? start
      let first: LoadStage.Level = stage.value.rate ?? timed.last?.last ?? .init()
      timed.append(
        TimedStage(
          name: stage.name, time: from..<from + stage.value.duration, first: first,
          last: stage.value.target ?? first))
    }
    return timed
  }

  /// The rate of one client from ``start`` on; nil for a load without stages.
  package var curve: LoadCurve? {
    if stages.isEmpty { return nil }
    return LoadCurve(
      zip(stages, timedStages).map {
        LoadCurve.Segment($0.value.duration, from: $1.first.steps, to: $1.last.steps)
      })
  }

  /// The highest rate of any stage; nil if no stage sends.
  var peakRate: Rate? {
    stages.flatMap { [$0.value.rate, $0.value.target] }.compactMap(\.self)
      .max { $0.steps < $1.steps }?.rate
  }

  package var stageCount: Int { stages.count }

  package mutating func keepStages(_ count: Int) { stages = Array(stages.prefix(count)) }

  func checkStages(_ section: Section<Self>) {
    if stages.isEmpty { return }
    section.reject([\.chosenRate, \.interval], "beside 'stages'", hint: "set 'rate' in each stage")
    if stages.count > LoadCurve.maxSegments {
      section.report(
        .tooLarge, at: \.stages, "\(stages.count) stages are too many",
        hint: "a load has at most \(LoadCurve.maxSegments)")
    } else if peakRate == nil {
      section.report(
        .missingField, at: \.stages, "no stage sends a request",
        hint: "give a stage a 'rate', or 'rampTo'")
    }
  }
}
