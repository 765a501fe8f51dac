import NocturneDiagnostics
import NocturneModelChecking
import NocturneTLAPlus

/// A configuration of `specs/`, with the result that TLC recorded in its `\* expect:` line.
///
/// It reads the layout that `specs/README.md` describes, not every file that TLC accepts.
struct RecordedConfiguration: Sendable {
  let source: SourceText
  /// The variants to which it belongs, as `nocturne check --variant` names them.
  let variants: [String]
  private(set) var invariants: [String] = []
  private var properties: [String] = []
  /// The constants that are natural numbers.
  private(set) var numbers: [(name: String, value: Int)] = []
  /// The lines, with blanks in place of comments and of everything that is checked.
  private(set) var model: [String] = []
  private var checksDeadlock = true
  private let result: SpecExpectation

  /// Nil if TLC has recorded no verdict.
  init?(_ source: SourceText) {
    guard let result = try? SpecExpectation(in: source), result.verdict != .refused else {
      return nil
    }
    self.source = source
    self.result = result
    let lines = source.text.split(separator: "\n", omittingEmptySubsequences: false)
    let named = lines.first { $0.hasPrefix(#"\* variants:"#) }.map { Self.words($0).dropFirst(2) }
    variants = named?.map(String.init) ?? [Self.variant(ofFile: source.name)]
    var section: Substring = ""
    for line in lines {
      let code = line.prefix { $0 != "\\" }
      var words = Self.words(code).map(String.init)
      if code.first != " ", !words.isEmpty { section = words.removeFirst()[...] }
      model.append("")
      switch section {
      case "INVARIANT", "INVARIANTS": invariants += words
      case "PROPERTY", "PROPERTIES": properties += words
      case "CHECK_DEADLOCK": checksDeadlock = checksDeadlock && words != ["FALSE"]
      default:
        model[model.count - 1] = String(code)
        if words.count == 3, words[1] == "=", let value = Int(words[2]), value >= 0 {
          numbers.append((words[0], value))
        }
      }
    }
  }

  /// The file's name, without its folder.
  var name: String { String(source.name.split(separator: "/").last ?? "") }

  /// The property that TLC found violated, if any.
  var violated: String? {
    result.verdict == .deadlock ? ModelProperty.noDeadlock.name : result.violated
  }

  /// The properties that have a verdict. TLC stops at a violation, and leaves the others open.
  var decided: [String] {
    guard result.verdict == .holds else { return violated.map { [$0] } ?? [] }
    return invariants + properties + (checksDeadlock ? [ModelProperty.noDeadlock.name] : [])
  }

  var hasSymmetry: Bool { model.contains { $0.hasPrefix("SYMMETRY") } }

  /// Whether the other configuration differs only in what it checks.
  func hasSameModel(as other: Self) -> Bool {
    model.filter { !$0.isEmpty } == other.model.filter { !$0.isEmpty }
  }

  private static func words(_ line: Substring) -> [Substring] {
    line.split { $0 == " " || $0 == "," }
  }

  /// For example `published-left` for `MCName_published_left_Property.cfg`.
  private static func variant(ofFile path: String) -> String {
    let parts = (path.split(separator: "/").last ?? "").dropLast(".cfg".count).split(separator: "_")
    return parts.dropFirst().prefix { $0.first?.isUppercase == false }.joined(separator: "-")
      .map { $0.isUppercase ? "-" + $0.lowercased() : String($0) }.joined()
  }
}
