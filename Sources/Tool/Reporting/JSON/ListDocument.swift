public import Diagnostics

/// The JSON document of `list`. Sections that are nil are omitted.
public struct ListDocument: Sendable {
  public var scenarios: [ScenarioEntry]?
  public var systems: [String]?
  public var mutants: [MutantEntry]?
  /// The facts that a system's properties can refer to.
  public var propositions: [String]?

  public init() {}

  /// A scenario that can be run.
  public struct ScenarioEntry: Equatable, Sendable {
    public var name: String
    public var system: String
    public var variants: [String]
    public var cases: [String]

    public init(name: String, system: String, variants: [String], cases: [String]) {
      self.name = name
      self.system = system
      self.variants = variants
      self.cases = cases
    }
  }

  /// A mutant: a version of a system with one planted bug.
  public struct MutantEntry: Equatable, Sendable {
    public var name: String
    public var system: String
    /// The property that the mutant violates.
    public var breaks: String

    public init(name: String, system: String, breaks: String) {
      self.name = name
      self.system = system
      self.breaks = breaks
    }
  }

  public func json(exit: Int = 0, diagnostics: [Diagnostic] = []) -> String {
    var json = JSONWriter()
    json.envelope(command: "list", exit: exit, diagnostics: diagnostics) { json in
      if let scenarios {
        json.array("scenarios") { json in
          for scenario in scenarios { json.object { $0.writeFields(of: scenario) } }
        }
      }
      if let systems { json.array("systems", of: systems) }
      if let mutants {
        json.array("mutants") { json in
          for mutant in mutants { json.object { $0.writeFields(of: mutant) } }
        }
      }
      if let propositions { json.array("propositions", of: propositions) }
    }
    return json.text
  }
}

extension JSONWriter {
  fileprivate mutating func writeFields(of scenario: ListDocument.ScenarioEntry) {
    field("name", scenario.name)
    field("system", scenario.system)
    array("variants", of: scenario.variants)
    array("cases", of: scenario.cases)
  }

  fileprivate mutating func writeFields(of mutant: ListDocument.MutantEntry) {
    field("name", mutant.name)
    field("system", mutant.system)
    field("breaks", mutant.breaks)
  }
}
