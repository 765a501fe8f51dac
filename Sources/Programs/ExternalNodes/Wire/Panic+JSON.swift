import NocturneKit

extension Panic {
  /// Reads the `panic` of a node or an application: a text, or an object that also has frames.
  init(wire json: JSON) throws(WireError) {
    if json["frames"] == nil { AdapterAge.noteSymptom() }
    if json.isString {
      self.init(try json.string("\"panic\""))
      return
    }
    guard json.isObject else { throw json.error("\"panic\" must be a string or an object") }
    enum Key: String, CaseIterable { case text, type, frames }
    let field = try json.fields("\"panic\"", Key.self)
    guard let text = field[.text] else { throw json.error("\"panic\" has no \"text\"") }
    let frames = try (field[.frames]?.list("\"frames\"") ?? []).map { frame throws(WireError) in
      let parts = try frame.list("a frame")
      guard parts.count == 2 else { throw frame.error("a frame is a function and a statement") }
      return Frame(
        function: try parts[0].string("a function"), statement: try parts[1].string("a statement"))
    }
    self.init(
      try text.string("\"text\""), type: try field[.type]?.string("\"type\"") ?? "", frames: frames)
  }
}

extension PanicReport {
  /// Leaves out the middle of a long text, because a node's panic ends with its place.
  init(ofNode panic: Panic) {
    self.init(panic)
    if text.count > 300 { text = text.prefix(220) + "…" + text.suffix(80) }
  }
}
