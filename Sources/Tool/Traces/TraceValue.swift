import NocturneFormatting
import NocturneOutcomes

/// A message, a record or a state from a trace, as a tree.
package struct TraceValue: Hashable {
  /// The name under which its container has it.
  package var key: String
  package var shape: ValuePart.Shape
  /// See `ValuePart.text`.
  package var text: String
  package var parts: [TraceValue]

  package init(
    key: String = "", shape: ValuePart.Shape = .scalar, text: String, parts: [TraceValue] = []
  ) {
    self.key = key
    self.shape = shape
    self.text = text
    self.parts = parts
  }

  package var isScalar: Bool { shape == .scalar }

  /// The number of parts at all levels.
  package var partCount: Int { parts.reduce(parts.count) { $0 + $1.partCount } }

  /// Whether its keys are names, and not data.
  var hasFields: Bool {
    shape == .record
      || shape == .map && !parts.isEmpty
        && parts.allSatisfy { $0.key.first?.isLetter == true && !ShortNames.looksRandom($0.key) }
  }

  /// The same value in the form in which equal dictionaries are equal.
  package var withSortedFields: TraceValue {
    var value = self
    value.parts = parts.map(\.withSortedFields)
    if shape == .record { value.parts.sort { $0.key < $1.key } }
    return value
  }

  /// All scalars, each with the keys that lead to it.
  package var leaves: [(path: [String], text: String)] {
    isScalar ? [([], text)] : parts.flatMap { part in part.leaves.map { ([part.key] + $0, $1) } }
  }

  package subscript(key: String) -> TraceValue? { parts.first { $0.key == key } }
}

extension TraceValue {
  /// Returns nil if the value was not recorded.
  package init?(_ parts: [ValuePart]) {
    var rest = parts[...]
    if rest.isEmpty { return nil }
    self.init(taking: &rest)
  }

  private init(taking rest: inout ArraySlice<ValuePart>) {
    let first = rest.removeFirst()
    self.init(key: first.key, shape: first.shape, text: first.text)
    while let next = rest.first, next.depth > first.depth { parts.append(Self(taking: &rest)) }
  }

  /// Makes one of a step's changes.
  package mutating func apply(_ change: StateChange) { apply(change, at: change.keys[...]) }

  private mutating func apply(_ change: StateChange, at keys: ArraySlice<String>) {
    guard let key = keys.first else { return self = Self(change.value) ?? self }
    let found = shape == .list ? Int(key) : parts.firstIndex { $0.key == key }
    let index = min(found ?? parts.count, parts.count)
    if keys.count > 1 {
      if index < parts.count { parts[index].apply(change, at: keys.dropFirst()) }
      return
    }
    let isInsertion = index == parts.count || shape == .list && change.before == nil
    var new = Self(change.value)
    new?.key = key
    parts.replaceSubrange(index..<index + (isInsertion ? 0 : 1), with: new.map { [$0] } ?? [])
    if shape == .list { for index in parts.indices { parts[index].key = String(index) } }
  }

  /// The value without signatures, quotes and wrappers; nil if it is only a signature.
  package var plain: TraceValue? {
    var value = self
    value.key = key.unquoted
    if let bytes = hexadecimalBytes { value = Self(key: value.key, text: bytes) }
    if value.isScalar {
      value.text = value.text.unquoted
      return value.isSignature ? nil : value
    }
    value.text = ""
    value.parts = parts.compactMap(\.plain)
    if value.parts.isEmpty, !parts.isEmpty {
      // The keys of a map of signatures are its signers.
      guard shape == .map, !hasFields else { return nil }
      value.shape = .set
      value.parts = parts.map { Self(key: $0.key.unquoted, text: "") }
    }
    if value.shape == .set || value.shape == .map && !value.hasFields {
      value.parts.sort { ($0.key.utf8.count, $0.key) < ($1.key.utf8.count, $1.key) }
    }
    if value.hasFields {
      value.shape = .record
      value.parts = value.parts.flatMap { $0.isEnvelope ? $0.parts : [$0] }
    }
    // So a pair of a signer and its signature becomes the signer.
    guard value.parts.count == 1, parts.count > 1, value.shape != .map else { return value }
    if value.shape == .record, value.parts[0].isScalar, !key.allSatisfy(\.isNumber) || key.isEmpty {
      return value
    }
    value.parts[0].key = value.key
    return value.parts[0]
  }

  /// Whether its key adds nothing to the names of its fields.
  private var isEnvelope: Bool { shape == .record && (key == "body" || Int(key) != nil) }

  private var isSignature: Bool {
    // An ideal signature of a Swift node ends in zeros.
    text.hasPrefix("sig:") || text.hasSuffix(", 64 bytes")
      || text.utf8.count == 128 && text.allSatisfy(\.isHexDigit)
      || key.lowercased().hasPrefix("sig") && ShortNames.looksRandom(text)
  }

  /// Rust's JSON has a hash or a signature as a list of numbers.
  private var hexadecimalBytes: String? {
    guard shape == .list, [20, 32, 64].contains(parts.count) else { return nil }
    let bytes = parts.compactMap { UInt8($0.text) }
    let isRandom =
      bytes.contains { $0 > 127 } && bytes.contains { $0 < 128 } && bytes != bytes.sorted()
    return bytes.count == parts.count && isRandom ? bytes.hex : nil
  }
}

extension TraceValue: JSONEncodable {
  package func appendJSON(to output: inout String, depth: Int?) {
    // A hash in hexadecimal can look like `1e5`, but it has no sign.
    if text.utf8.contains(where: { $0 == 0x2E || $0 == 0x2B || $0 == 0x2D }), Double(text) != nil,
      text.wholeMatch(of: /-?(0|[1-9][0-9]*)(\.[0-9]+(e[-+][0-9]+)?|e[-+][0-9]+)/) != nil
    {
      output += text
    } else {
      json.appendJSON(to: &output, depth: depth)
    }
  }

  /// A set becomes a list. A number that JavaScript would round becomes a string.
  private var json: any JSONEncodable {
    switch shape {
    case .list: return parts
    case .set: return parts.map { Self(text: $0.key) }
    case .map, .record: return JSONObject(parts) { ($0.key.unquoted, $0) }
    case .scalar: break
    }
    switch text {
    case "nil", "null", "None": return nil as Int?
    case "true", "True": return true
    case "false", "False": return false
    default:
      guard let number = Int64(text), number.magnitude < 1 << 53, String(number) == text else {
        return text.unquoted
      }
      return number
    }
  }
}

extension String {
  /// The content of a JSON string; any other text stays.
  package var unquoted: String {
    guard utf8.count > 1, utf8.first == 0x22, utf8.last == 0x22 else { return self }
    return JSONString.unescaped(Array(utf8).dropFirst().dropLast())
  }
}

extension [TraceEntry] {
  /// Calls `body` with each event, and with its node's state before it. A crash keeps the state.
  ///
  /// - Returns: The states at the end, by node.
  @discardableResult
  package func forEachState(_ body: (TraceEntry, TraceValue?) -> Void) -> [String: TraceValue] {
    var states: [String: TraceValue] = [:]
    for event in self {
      if let state = TraceValue(event.state) { states[event.node] = state }
      body(event, states[event.node])
      for change in event.changes { states[event.node]?.apply(change) }
    }
    return states
  }
}

extension TraceValue {
  /// The plain fields of a node's state, without the case that names its role.
  package var fieldsOfNode: TraceValue? {
    var value = plain
    while let whole = value, whole.shape == .record, whole.parts.count == 1,
      whole.parts[0].shape == .record
    {
      value = whole.parts[0]
    }
    return value
  }
}
