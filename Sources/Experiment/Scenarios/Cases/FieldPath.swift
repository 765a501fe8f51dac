/// A dotted path to a field, such as `links.replicas-to-replicas.delay` or `crashes.0.at`.
enum FieldPath {
  static let maxNameLength = 64
  /// The regular expression for names in the JSON Schema.
  static let namePattern = "^[A-Za-z\\u00AA-\\uFFFF][A-Za-z0-9_\\u00AA-\\uFFFF-]{0,63}$"

  /// Whether `text` is valid as a user-defined name.
  static func isValidName(_ text: String) -> Bool {
    text.first?.isLetter == true && isValidComponent(text)
  }

  /// Whether `text` is a valid path component. Unlike a name, it may begin with a digit.
  private static func isValidComponent(_ text: String) -> Bool {
    !text.isEmpty && text.unicodeScalars.count <= maxNameLength
      && text.unicodeScalars.allSatisfy { $0.isPartOfWord || $0 == "-" || $0 == "_" }
  }

  /// Splits a path into components; nil if it is malformed.
  static func components(_ path: String) -> [String]? {
    let parts = path.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    let isPath =
      parts.count <= 16
      && parts.allSatisfy {
        // The name of a ratio has a slash, as in `expect.counters.sent/jobs`.
        $0.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
          .allSatisfy { isValidComponent(String($0)) }
      }
    return isPath ? rejoinDottedKeys(parts) : nil
  }

  /// The options of a `draw:` entry, such as the last component of `draw.gst.chance`.
  private static let drawFields = ["chance", "oneOf", "between", "some", "count", "split"]

  /// The fields of a figure under `paper:` or `scaling:`.
  private static let figureFields = ["says", "source", "mark", "why", "exponent", "paper"]

  /// Rejoins keys that contain dots, such as `visible.p50` in `expect.visible.p50`.
  private static func rejoinDottedKeys(_ parts: [String]) -> [String] {
    var outer = 1
    var inner = parts.count
    switch parts[0] {
    case "expect", "costs": break
    case "draw": if drawFields.contains(parts[parts.count - 1]) { inner -= 1 }
    case "classes":
      guard parts.count > 2, parts[2] == "costs" else { return parts }
      outer = 3
    case "paper", "scaling":
      if parts[0] == "scaling" { outer = 2 }
      if figureFields.contains(parts[parts.count - 1]) { inner -= 1 }
    case "check":
      guard parts.count > 1, ["with", "expect"].contains(parts[1]) else { return parts }
      outer = 2
    default: return parts
    }
    guard inner > outer else { return parts }
    return parts[..<outer] + [parts[outer..<inner].joined(separator: ".")] + parts[inner...]
  }

  static func parseListIndex(_ component: String) -> Int? {
    component.isDigits && component.utf8.count <= 5 ? Int(component) : nil
  }
}

extension YAMLNode {
  /// An error for a path whose component at `position` does not exist. `found` describes its
  /// parent.
  struct PathError: Error {
    let position: Int
    let found: String
  }

  /// Sets the value at a path, creating missing mappings. New keys get the location `keyLocation`.
  mutating func setValue(
    _ value: YAMLNode, at path: ArraySlice<String>, keyLocation: SourceRange
  ) throws(PathError) {
    guard let component = path.first else {
      self = value
      return
    }
    let rest = path.dropFirst()
    switch content {
    case .mapping(var entries):
      if let position = entries.firstIndex(where: { $0.key == component }) {
        try entries[position].value.setValue(value, at: rest, keyLocation: keyLocation)
        entries[position].location = rest.isEmpty ? keyLocation : entries[position].location
      } else {
        if let next = rest.first, FieldPath.parseListIndex(next) != nil {
          throw PathError(position: rest.startIndex, found: "a list with 0 items")
        }
        var child = YAMLNode(content: .mapping([]), location: keyLocation)
        try child.setValue(value, at: rest, keyLocation: keyLocation)
        entries.append(YAMLEntry(key: component, location: keyLocation, value: child))
      }
      content = .mapping(entries)
    case .sequence(var items):
      guard let index = FieldPath.parseListIndex(component), items.indices.contains(index) else {
        throw PathError(position: path.startIndex, found: "a list with \(items.count) items")
      }
      try items[index].setValue(value, at: rest, keyLocation: keyLocation)
      content = .sequence(items)
    case .scalar:
      guard isNull else { throw PathError(position: path.startIndex, found: noun) }
      content = .mapping([])
      try setValue(value, at: path, keyLocation: keyLocation)
    }
  }

  /// Returns the location of a descendant, or of its nearest ancestor below this node.
  func location(of path: [String]) -> SourceRange? {
    path.indices.reversed().lazy.compactMap { descendant(path[...$0])?.location }.first
  }

  /// Returns the descendant at a path, if it exists.
  func descendant(_ path: ArraySlice<String>) -> YAMLNode? {
    guard let component = path.first else { return self }
    switch content {
    case .mapping: return self[component]?.descendant(path.dropFirst())
    case .sequence(let items):
      guard let index = FieldPath.parseListIndex(component), items.indices.contains(index) else {
        return nil
      }
      return items[index].descendant(path.dropFirst())
    case .scalar: return nil
    }
  }
}
