extension Workspace {
  /// A value in TLA+ syntax. It ends in `…` if it has more than `limit` bytes.
  func text(_ value: Value, limit: Int = 1 << 20) -> String {
    var text = ""
    write(value, to: &text, limit: limit, depth: 0)
    return text.utf8.count > limit ? text.prefix(limit) + "…" : text
  }

  func shortText(_ value: Value) -> String { text(value, limit: 160) }

  /// The characters of a string or the name of a model value.
  func characters(_ value: Value) -> String {
    String(decoding: heap.items(value).map { UInt16($0.small) }, as: UTF16.self)
  }

  private func write(_ value: Value, to text: inout String, limit: Int, depth: Int) {
    func list(_ count: Int, _ marks: (String, String, String), _ each: (Int, inout String) -> Void)
    {
      text += marks.0
      for index in 0..<count where text.utf8.count <= limit {
        if index > 0 { text += marks.1 }
        each(index, &text)
      }
      text += marks.2
    }
    func item(_ index: Int, _ text: inout String) {
      write(heap.items(value)[index], to: &text, limit: limit, depth: depth + 1)
    }
    if value == .unset || depth > 200 { return text += "…" }
    switch heap.kind(value) {
    case .boolean: text += value == .true ? "TRUE" : "FALSE"
    case .integer: text += String(number(value))
    case .string: text += characters(value).debugDescription
    case .model, .typedModel: text += characters(value)
    case .set: list(heap.items(value).count, ("{", ", ", "}"), item)
    case .tuple: list(heap.items(value).count, ("<<", ", ", ">>"), item)
    case .function:
      let keys = heap.items(heap.items(value)[heap.items(value).count - 1])
      let isRecord = keys.allSatisfy(isFieldName)
      list(keys.count, isRecord ? ("[", ", ", "]") : ("(", " @@ ", ")")) { index, text in
        if isRecord {
          text += characters(keys[index]) + " |-> "
        } else {
          write(keys[index], to: &text, limit: limit, depth: depth + 1)
          text += " :> "
        }
        item(index, &text)
      }
    }
  }

  private func isFieldName(_ key: Value) -> Bool {
    guard heap.kind(key) == .string else { return false }
    let name = characters(key)
    return name.contains(where: \.isLetter)
      && name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }
  }

  /// The smallest parts in which two values differ. Long collections show only what differs.
  func differences(_ name: String, _ before: Value, _ after: Value, depth: Int = 0)
    -> [(name: String, before: String, after: String)]
  {
    if before == after { return [] }
    let whole = [(name, text(before, limit: 400), text(after, limit: 400))]
    let kind = heap.kind(before)
    guard kind == heap.kind(after), kind == .set || isFunction(before), depth < 8 else {
      return whole
    }
    let old = heap.items(before)
    let new = heap.items(after)
    let isShort = whole[0].1.count + whole[0].2.count <= 60
    if kind == .set {
      func excerpt(_ items: RawArray<Value>, _ other: RawArray<Value>) -> String {
        let own = items.filter { (try? position(of: $0, in: other)) == nil }
        let shown = own.prefix(8).map { text($0, limit: 400) }
        return "{" + ((shown.count < items.count ? ["…"] : []) + shown).joined(separator: ", ")
          + "}"
      }
      return isShort ? whole : [(name, excerpt(old, new), excerpt(new, old))]
    }
    guard let oldKeys = try? domain(before), let newKeys = try? domain(after),
      oldKeys == newKeys || !isShort, let keys = try? union(oldKeys, newKeys)
    else { return whole }
    return heap.items(keys).flatMap { key in
      let old = try? apply(before, to: key)
      let new = try? apply(after, to: key)
      if old == new { return [] as [(String, String, String)] }
      let part = name + (isFieldName(key) ? "." + characters(key) : "[\(shortText(key))]")
      if let old, let new { return differences(part, old, new, depth: depth + 1) }
      let sides = [old, new].map { $0.map { text($0, limit: 400) } ?? "(none)" }
      return [(part, sides[0], sides[1])]
    }
  }
}
