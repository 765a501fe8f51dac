import Reporting
import TemporalLogic

extension WordExplanation {
  /// Writes the truth values of each subformula, then the reason for a failure.
  func write(_ json: inout JSONWriter) {
    json.writeField("verdict", holds)
    json.writeField("positions", positions)
    json.writeField("loop", loop)
    json.writeObjectArray("parts", of: rows) { json, row in
      json.writeField("formula", row.text)
      json.writeField("values", row.values.map { $0 ? "1" : "0" }.joined())
      json.writeField("depth", row.depth)
    }
    if omittedRowCount > 0 { json.writeField("partsLeftOut", omittedRowCount) }
    failure?.write(&json)
  }
}

extension WordExplanation.Failure {
  func write(_ json: inout JSONWriter) {
    json.writeObject("failure") { json in
      json.writeField("text", sentence)
      json.writeObjectArray("faults", of: causes) { json, fault in
        json.writeField("formula", fault.text)
        json.writeField("position", fault.position)
        json.writeField("holds", !fault.expectedValue)
      }
    }
  }
}
