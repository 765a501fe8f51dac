import NocturneDeterminism
import NocturneOutcomes

extension ScenarioCase {
  /// The case's offered load and its coordinates in the parameter sweep.
  package var point: SweepPoint {
    // Request rates and outstanding requests cannot be added, so a mixed load counts only rates.
    var rate = UInt128(0)
    var outstanding = 0
    for group in scenario.clientGroups {
      let load = group.load
      switch load.model {
      case .open:
        rate += UInt128(Self.millionthsPerSecond(load.rate)) * UInt128(load.batchSize * group.count)
      case .closed: outstanding += load.outstanding * group.count
      }
    }
    var point = SweepPoint()
    point.load = rate > 0 ? UInt64(clamping: rate) : UInt64(outstanding)
    point.coordinates = parameters.compactMap(Self.parseCoordinate)
    return point
  }

  /// Converts a rate to millionths of an event per second.
  private static func millionthsPerSecond(_ rate: Rate) -> UInt64 {
    UInt64(clamping: UInt128(rate.count) * 1_000_000_000_000 / UInt128(rate.span.microseconds))
  }

  /// Parses a swept value as a number with a unit; nil if it is not numeric.
  private static func parseCoordinate(_ parameter: Named<String>) -> SweepPoint.Coordinate? {
    let name = parameter.name
    var text = parameter.value
    if text.contains("/"), let fraction = try? Probability(parsing: text) {
      text = fraction.percentText
    }
    if let rate = try? Rate(parsing: text) {
      return .init(
        name, dimension: "a rate", steps: millionthsPerSecond(rate), unit: "1/s",
        unitSteps: 1_000_000)
    }
    var number = QuantityKind.integerInRange(0...Int64.max)
    for index in number.units.indices { number.units[index].numerator *= 1_000_000 }
    for dimension in [number, .duration, .size, .bandwidth, .probability] {
      guard let steps = try? dimension.parse(text) else { continue }
      let units = dimension.units.filter { $0.denominator == 1 }
      let written = String(text.drop { "0123456789._ ".contains($0) })
      let unit = units.first { $0.spellings.contains(written) } ?? units[0]
      return .init(
        name, dimension: dimension.noun, steps: UInt64(steps), unit: unit.spellings[0],
        unitSteps: UInt64(unit.numerator))
    }
    return nil
  }
}
