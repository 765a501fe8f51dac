import NocturneKit
import NocturneOutcomes

// Shows a child's values in its own notation. `Guides/WireProtocol.md` lists Python's `$` keys.
extension Payload: CustomValueView {
  var valueView: ValueView {
    let json = json
    let isPython = Hello.current.declared.isPython
    if json.isList { return Self.view(of: json, opening: "[") }
    guard json.isObject else {
      let word = ["true": "True", "false": "False", "null": "None"][description]
      return ValueView(scalar: (isPython ? word : nil) ?? description)
    }
    guard isPython else { return ValueView(.map, "{", Self.fields(of: json)).orEmpty("{}") }
    let entries = json.members.map { (Payload($0).description, Payload($1) as Any) }
    return Self.viewOfPythonValue(json) ?? ValueView(.map, "{", entries).orEmpty("{}")
  }

  static func fields(of json: JSON) -> [ValueView.Part] {
    json.members.map { ((try? $0.string("a key")) ?? "", Payload($1)) }
  }

  private static func view(of list: JSON, opening: String) -> ValueView {
    ValueView(list: list.parts.map { Payload($0) }, opening: opening)
      .orEmpty(opening == "[" ? "[]" : "()")
  }

  /// Nil for a dict whose keys are strings.
  private static func viewOfPythonValue(_ json: JSON) -> ValueView? {
    func text(_ json: JSON) -> String { NodeStatePrinter.singleLineText(of: Payload(json)) }
    guard let (tag, content) = json.members.first else { return nil }
    let word = content.isString ? (try? content.string("a text")) ?? "" : ""
    switch try? tag.string("a key") {
    case "$tuple": return view(of: content, opening: "(")
    case "$set", "$frozenset":
      return ValueView(.set, "{", content.parts.map { (text($0), Payload($0)) }).orEmpty("set()")
    case "$dict":
      let pairs = content.parts.map(\.parts).filter { $0.count == 2 }
      return ValueView(.map, "{", pairs.map { (text($0[0]), Payload($0[1])) }).orEmpty("{}")
    case "$bytes": return ValueView(scalar: word.isEmpty ? "b\"\"" : "0x" + shortened(word))
    case "$float", "$int": return ValueView(scalar: shortened(word))
    case "$enum":
      return ValueView(scalar: word.split(separator: ".").suffix(2).joined(separator: "."))
    case "$same": return ValueView(scalar: "same as " + word)
    case "$function", "$class", "$module", "$logger": return ValueView(scalar: "<\(word)>")
    case "$context": return ValueView(scalar: "<context>")
    case "$global":
      // Only its name distinguishes a constant without content, such as an `object()`.
      guard let value = json["$value"], value["$type"] == nil || value.members.count > 1 else {
        return ValueView(scalar: word)
      }
      return Payload(value).valueView
    case "$type":
      let name = word.split(separator: ".").last ?? ""
      let parts = fields(of: json).dropFirst().map { ($0 == "$value" ? "value" : $0, $1) }
      return ValueView(.record, name + "(", parts).orEmpty(name + "()")
    default: return nil
    }
  }

  private static func shortened(_ text: String) -> String { shortened(Array(text.utf8)) }
}

extension ValueView {
  fileprivate func orEmpty(_ text: String) -> Self {
    var view = self
    view.emptyText = text
    return view
  }
}

extension External.Message: CustomValueView {
  var valueView: ValueView {
    if let packet = Packet(self) { return ValueView(scalar: packet.summary) }
    guard isRequest || isReply else { return body.valueView }
    let names = isRequest ? ["client", "request", "operation"] : ["request", "result", "outcome"]
    return ValueView(.map, "{", zip(names, body.json.parts).map { ($0, Payload($1)) })
  }
}

extension External.Record: CustomValueView {
  var valueView: ValueView { body.valueView }
}
