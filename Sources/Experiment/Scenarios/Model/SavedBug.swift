import NocturneTemporalLogic

/// The `bug:` section, which makes a run that a hunt has saved into a regression test.
///
/// The symptom and the needs together identify the bug.
package struct SavedBug: Hashable, Sendable {
  /// A kind of fault that a bug may need.
  package enum Need: String, CaseIterable, Sendable {
    case byzantine = "a Byzantine node"
    case death = "a dead node"
    case restart = "a restart"
    case store = "a store fault"
    case clock = "a wrong clock"
    case request = "a request of the operator"
    case duplicate = "a duplicate"
    case loss = "a lost message"
    case delay = "a delay"
    /// Stands for both in a violation of safety, which cannot distinguish them.
    case lossOrDelay = "a lost or late message"

    var isDelay: Bool { self == .delay || self == .lossOrDelay }
  }

  private var property = ""
  private var verdict = Verdict.violated
  private var panic = ""
  package var needs: [Need] = []
  /// The paths of the faults on which the property relies.
  package var keptFaults: [String] = []
  /// The number of seeds that are tried after the file's own.
  package var furtherSeeds = 100
  /// The version that has saved it. Those before 0.3.0 left it empty.
  package var version = ""
  /// Whether the user has accepted the bug, so that it does not fail a build.
  package private(set) var isKnown = false

  package var symptom: Symptom {
    get { Symptom(property: property, verdict: verdict, signature: panic.isEmpty ? nil : panic) }
    set {
      property = newValue.property
      verdict = newValue.verdict
      panic = newValue.signature ?? ""
    }
  }

  private init() {}

  package init(_ symptom: Symptom, needs: [Need]) {
    self.symptom = symptom
    self.needs = needs
  }

  static let type = FieldType.mapping("a saved bug", Self()) {
    Field("property", \.property, .textWithMaxLength(200), .required)
      .about("The property that the bug violates.")
    Field("verdict", \.verdict, .enumKeyword("verdict"))
      .about("The verdict on that property: `presumably-violated` for a stall.")
    Field("panic", \.panic, .textWithMaxLength(4_000), .described("none"))
      .about("The type and the innermost frames of its panic.")
    Field("needs", \.needs, .list(of: .enumKeyword("kind of fault")))
      .about("The kinds of fault that it needs.")
    Field("keeps", \.keptFaults, .list(of: .textWithMaxLength(200)))
      .about("The faults that the property needs. Shrinking never removes them.")
    Field("furtherSeeds", \.furtherSeeds, .integerInRange(0...1_000_000))
      .about("How many seeds are tried after the file's own.")
    Field("version", \.version, .textWithMaxLength(40), .described("one before 0.3.0"))
      .about("The version of Nocturne that saved it. It decides how `panic` is read.")
    // The last line of a saved file. Because it is required, a file that is cut off is refused.
    Field("known", \.isKnown, .boolean, .required)
      .about("Whether you have accepted the bug, so that it does not fail the build.")
  }
}
