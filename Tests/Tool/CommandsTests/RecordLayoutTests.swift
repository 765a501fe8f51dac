import NocturneKit
import NocturneReporting
@_spi(Reflection) import Swift
import Testing

@testable import NocturneCommands
@testable import NocturneResults

private protocol Container { static var shape: (prefix: String, Any.Type, suffix: String) { get } }
extension Array: Container {
  static var shape: (prefix: String, Any.Type, suffix: String) { ("[", Element.self, "]") }
}
extension Optional: Container {
  static var shape: (prefix: String, Any.Type, suffix: String) { ("", Wrapped.self, "?") }
}

/// Writes the layout of a type from what the compiler knows of it.
private struct Describer {
  private(set) var definitions: [String: [String]] = [:]

  @discardableResult
  mutating func name(of type: Any.Type) -> String {
    if let (prefix, element, suffix) = (type as? any Container.Type)?.shape {
      return prefix + name(of: element) + suffix
    }
    let path = String(reflecting: type).replacing(/\(.*?\)[.:]/, with: "").split(separator: ".")
    let name = path.dropFirst().joined(separator: ".").replacing("Swift.", with: "")
      .replacing(", ", with: "+")
    guard RecordLayout.plainTypes[name[...]] == nil, definitions[name] == nil else { return name }
    definitions[name] = []
    let stored = type as? any Canonical.Type
    #expect(stored?.untrustedType == nil, "\(name) has a hand-written encoding")
    var fields: [(String, Any.Type)] = []
    let isStructure = _forEachField(of: type) { label, _, field, _ in
      fields.append((unsafe String(cString: label), field))
      return true
    }
    let members =
      isStructure && !fields.isEmpty
      ? ["struct", name] + fields.map { "\($0):\(self.name(of: $1))" }
      : ["enum", name] + (stored.map { cases(of: $0) } ?? [])
    definitions[name] = members
    return name
  }

  /// Decodes each tag with zeros after it, because only a value shows the types of its case.
  private mutating func cases(of type: any Canonical.Type) -> [String] {
    var cases: [String] = []
    for tag in UInt8.min...UInt8.max {
      var reader = CanonicalReader([tag] + repeatElement(0, count: 4_000))
      let value: any Canonical
      do { value = try type.init(decoding: &reader) } catch {
        if case .unknownTag(_, at: 0) = error {} else { Issue.record("\(type), \(tag): \(error)") }
        break
      }
      guard let payload = Mirror(reflecting: value).children.first else {
        cases.append(String(cString: _getEnumCaseName(value)))
        continue
      }
      let parts = Mirror(reflecting: payload.value)
      let values = parts.displayStyle == .tuple ? parts.children.map(\.value) : [payload.value]
      let types = values.map { name(of: Swift.type(of: $0)) }
      cases.append("\(payload.label ?? ""):" + types.joined(separator: ","))
    }
    return cases
  }
}

@_silgen_name("swift_EnumCaseName")
private func _getEnumCaseName<T>(_ value: T) -> UnsafePointer<CChar>

@Suite("The layout of records")
struct RecordLayoutTests {
  /// The digest of each format's layout. Add a line for a new format, and change none.
  private static let digests = [15: "2d2894189f96c7f7", 16: "91fa434383c915fa"]

  private func words(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test("The list of layouts describes today's types")
  func describesTypes() {
    var describer = Describer()
    describer.name(of: ResultRecord.self)
    let wanted = describer.definitions.sorted { $0.key < $1.key }.map {
      $0.value.joined(separator: " ")
    }
    let listed = words(RecordFormat.currentLayout)
    let changed = wanted.filter { !(listed + " struct").contains($0 + " struct") }
      .filter { !listed.contains($0 + " enum") }
    let advice = "raise RecordFormat.current, and write:\n" + changed.joined(separator: "\n")
    let isEqual = listed == wanted.joined(separator: " ")
    #expect(isEqual, "\(advice)")
  }

  @Test("A layout does not change without a new number")
  func keepsNumber() {
    let digest = Hashing.blake2b(Array(words(RecordFormat.currentLayout).utf8)).hex.prefix(16)
    #expect(Self.digests[RecordFormat.current] == String(digest))
  }
}
