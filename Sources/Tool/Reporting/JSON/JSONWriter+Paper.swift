import Outcomes

extension JSONWriter {
  /// Writes a paper's figure. `expected` is the paper's value, and `met` is about the mark.
  mutating func writeFields(of result: PaperFigureResult) {
    writeFields(of: result.check)
    writeField("source", result.figure.source)
    writeField("quote", result.figure.quote)
    writeField("declared", "\(result.figure.mark)")
    writeField("mark", result.confirmedMark?.text)
    writeField("why", result.check.isMet ? result.figure.why : nil)
  }

  mutating func writeFields(of curve: ScalingCurve) {
    writeField("figure", curve.law.figure)
    writeField("curve", curve.name)
    writeField("against", curve.against)
    writeField("unit", curve.law.unit)
    writeField("status", curve.status.rawValue)
    writeField("met", curve.status == .met)
    writeField("exponentMilli", curve.exponent)
    writeField("lowestMilli", curve.law.lowest)
    writeField("highestMilli", curve.law.highest)
    writeField("paper", curve.law.paper?.text)
    writeField("paperExponentMilli", curve.paperExponent)
    writeObjects("points", curve.points) { json, point in
      json.writeField("case", point.caseName)
      json.writeField("size", point.size)
      json.writeField("valueMilli", point.milliValue)
    }
  }
}
