import NocturneDiagnostics
import NocturneShippedSpecs
import NocturneTLAPlus

/// A configuration under `specs/`, with its root module.
struct ShippedModel {
  let file: SourceText
  let root: SourceText

  /// Finds a configuration such as `MCTeleport_repaired`.
  init?(_ name: String) {
    guard let file = SpecLibrary.file(name + ".cfg"),
      let root = SpecLibrary.module(String(name.prefix { $0 != "_" }))
    else { return nil }
    self.file = file
    self.root = root
  }

  /// The module that a configuration is about: `Teleport` for `MCTeleport_repaired`.
  static func module(of name: String) -> String {
    String(name.prefix { $0 != "_" }.trimmingPrefix("MC"))
  }

  /// The specification, and the names of the invariants and properties that it checks.
  func load() throws(SpecError) -> (Specification, checked: [String]) {
    let configuration = try Configuration(parsing: file)
    let modules = try ModuleSet(root: root, find: SpecLibrary.module)
    let checked = configuration.invariantNames + configuration.propertyNames
    return (try Specification(modules, configuration), checked)
  }

  /// The verdict of TLC that a configuration records for an operator; nil if it has none.
  static func recordedVerdict(for name: String, in file: SourceText) -> String? {
    guard let configuration = try? Configuration(parsing: file),
      (configuration.invariantNames + configuration.propertyNames).contains(name),
      let recorded = try? SpecExpectation(in: file)
    else { return nil }
    // TLC stops at the first violation, so the other operators have no verdict.
    return recorded.verdict == .holds || recorded.violated == name ? recorded.verdict.rawValue : nil
  }
}
