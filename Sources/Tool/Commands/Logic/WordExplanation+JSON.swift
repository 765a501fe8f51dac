import Reporting
import TemporalLogic

extension WordExplanation {
  /// Writes the truth values of each subformula, then the reason for a failure.
  func write(_ json: inout JSONWriter) {
    json.field("verdict", holds)
    json.field("positions", positions)
    json.field("loop", loop)
    json.objects("parts", of: rows) { json, row in
      json.field("formula", row.text)
      json.field("values", row.values.map { $0 ? "1" : "0" }.joined())
      json.field("depth", row.depth)
    }
    if omittedRowCount > 0 { json.field("partsLeftOut", omittedRowCount) }
    failure?.write(&json)
  }
}

extension WordExplanation.Failure {
  func write(_ json: inout JSONWriter) {
    json.object("failure") { json in
      json.field("text", sentence)
      json.objects("faults", of: causes) { json, fault in
        json.field("formula", fault.text)
        json.field("position", fault.position)
        json.field("holds", !fault.expectedValue)
      }
    }
  }
}
