import NocturneDeterminism

/// A value that has a form in JSON. Numbers are integers of any width.
package protocol JSONEncodable {
  /// Appends the value to `text`. `depth` is its indentation; nil keeps it on one line.
  func appendJSON(to text: inout String, depth: Int?)
}

/// A result type that is a JSON object. By default, the keys are its stored properties.
package protocol JSONRecord: JSONEncodable {
  var json: JSONObject { get }
}

/// A JSON object whose keys keep their order. That order is part of the interface, so new keys go
/// at the end.
///
/// ```swift
/// let json: JSONObject = ["seed": 7, "obligation": obligation, "traps": traps.unlessEmpty]
/// ```
package struct JSONObject: JSONEncodable, ExpressibleByDictionaryLiteral {
  private var fields: [(key: String, value: any JSONEncodable)]

  package init(dictionaryLiteral fields: (String, any JSONEncodable)...) { self.fields = fields }

  /// Creates an object with one key for each item.
  package init<Item>(_ items: some Sequence<Item>, field: (Item) -> (String, any JSONEncodable)) {
    fields = items.map(field)
  }

  package static func + (left: Self, right: Self) -> Self {
    Self(left.fields + right.fields) { $0 }
  }

  package func appendJSON(to text: inout String, depth: Int?) {
    text.appendList(fields.filter { !($0.value is Omitted) }, in: ("{", "}"), depth: depth) {
      $1.key.appendJSON(to: &$0, depth: nil)
      $0 += depth == nil ? ":" : ": "
      $1.value.appendJSON(to: &$0, depth: depth.map { $0 + 1 })
    }
  }
}

extension JSONRecord {
  package var json: JSONObject {
    JSONObject(Mirror(reflecting: self).children) { name, value in
      guard let name, let value = value as? any JSONEncodable else {
        preconditionFailure("a property of \(Self.self) has no form in JSON")
      }
      return (name == "isMet" ? "met" : name, value)
    }
  }

  package func appendJSON(to text: inout String, depth: Int?) {
    json.appendJSON(to: &text, depth: depth)
  }
}

extension JSONEncodable {
  /// The value in JSON, on one line unless `isPretty` is set.
  package func jsonText(isPretty: Bool = false) -> String {
    var text = ""
    appendJSON(to: &text, depth: isPretty ? 0 : nil)
    return text
  }

  /// As the value of a key: leaves the key out unless the condition holds.
  package func only(if condition: Bool) -> any JSONEncodable { condition ? self : Omitted() }
}

extension Sequence {
  /// One JSON object for each element.
  package func jsonObjects(_ object: (Element) -> JSONObject) -> [JSONObject] { map(object) }
}

/// The value of a key that is left out.
private struct Omitted: JSONEncodable {
  func appendJSON(to text: inout String, depth: Int?) { text += "null" }
}

extension Optional: JSONEncodable where Wrapped: JSONEncodable {
  /// As the value of a key: leaves the key out, in place of `null`.
  package var unlessNil: any JSONEncodable { only(if: self != nil) }

  package func appendJSON(to text: inout String, depth: Int?) {
    if let self { self.appendJSON(to: &text, depth: depth) } else { text += "null" }
  }
}

extension Array: JSONEncodable where Element: JSONEncodable {
  /// As the value of a key: leaves the key out, in place of `[]`.
  package var unlessEmpty: any JSONEncodable { only(if: !isEmpty) }

  package func appendJSON(to text: inout String, depth: Int?) {
    text.appendList(self, in: ("[", "]"), depth: depth) {
      $1.appendJSON(to: &$0, depth: depth.map { $0 + 1 })
    }
  }
}

/// A value that Swift and JSON spell in the same way.
package protocol JSONLiteral: JSONEncodable, CustomStringConvertible {}

extension JSONLiteral {
  package func appendJSON(to text: inout String, depth: Int?) { text += description }
}

extension Bool: JSONLiteral {}
extension Int: JSONLiteral {}
extension Int64: JSONLiteral {}
extension UInt32: JSONLiteral {}
extension UInt64: JSONLiteral {}
extension UInt128: JSONLiteral {}

extension String: JSONEncodable {
  package func appendJSON(to text: inout String, depth: Int?) { text += JSONString.quoted(self) }

  fileprivate mutating func appendList<Item>(
    _ items: [Item], in brackets: (String, String), depth: Int?, item: (inout String, Item) -> Void
  ) {
    self += brackets.0
    for index in items.indices {
      if index > 0 { self += "," }
      if let depth { self += "\n" + Text.spaces(2 * depth + 2) }
      item(&self, items[index])
    }
    if let depth, !items.isEmpty { self += "\n" + Text.spaces(2 * depth) }
    self += brackets.1
  }
}
