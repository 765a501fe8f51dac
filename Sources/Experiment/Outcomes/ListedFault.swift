import NocturneDeterminism

/// A fault that a scenario lists, and whether any run has injected it.
@Canonical
package struct ListedFault: Canonical {
  /// The fault in words, such as `the behaviour 'equivocate'`.
  package private(set) var name: String
  /// The name under which reports count it, such as `crash`.
  package let kind: String
  /// Its field in the scenario, such as `crashes.0`.
  package private(set) var path: String
  package private(set) var isInjected: Bool
  /// Whether it was injected, and a partition has also stopped a message.
  private var hasActed: Bool
  /// The number of runs that list it. With `draw:`, not all do.
  private var runs: UInt64 = 1

  package init(_ name: String, kind: String, path: String, isInjected: Bool, hasEffect: Bool = true)
  {
    self.name = name
    self.kind = kind
    self.path = path
    self.isInjected = isInjected
    hasActed = isInjected && hasEffect
  }

  /// The kind of an entry that is no fault, but must occur like one.
  package static let awaitedFact = "fact"
  /// The kind of a role with `byzantine: true`.
  package static let alteredBuild = "altered"

  /// The kind of a rule of `links:` that has times.
  package static let timedRule = "hold"
  /// The kind of an item of `operator:`.
  package static let request = "operator"

  /// Whether it stands for the start of a role, or for the attack of one.
  var isRole: Bool { [Self.awaitedFact, Self.alteredBuild].contains(kind) }

  /// Its kind, if it was injected and the statistics of a run do not show that.
  var uncountedKind: String? {
    isInjected && [Self.timedRule, Self.request].contains(kind) ? kind : nil
  }

  /// Whether it is the same entry of a file. Further entries can change its name.
  package func isSameEntry(as other: Self) -> Bool {
    path == other.path && (path.contains(".") || name == other.name)
  }

  /// Whether the entry with this path is listed, and neither it nor a part of it has acted.
  package static func isIdle(_ path: String, among faults: [Self]) -> Bool {
    let parts = faults.filter { ($0.path + ".").hasPrefix(path + ".") }
    return !parts.isEmpty && !parts.contains(where: \.hasActed)
  }

  /// A drawn fault must be injected only if this many runs have drawn it.
  private static let minDraws: UInt64 = 10

  /// Returns nil unless the fault was asked for in all of `total` runs or in many, and never came.
  package func gap(after total: UInt64) -> Requirement? {
    if isInjected || runs < min(total, Self.minDraws) { return nil }
    let lack =
      switch kind {
      case Self.awaitedFact: "was never emitted"
      case Self.alteredBuild: "never attacked"
      case "twin": "never took part"
      default: "was never injected"
      }
    let subject = kind == Self.awaitedFact ? path : "faults.\(kind)"
    return Requirement(subject, uncheckedBecause: "\(name) \(lack)", path: path)
  }

  /// Gives it the number that it has in the file, after a draw has removed items of its list.
  mutating func restoreNumber(after drawn: [ScenarioFieldValue]) {
    let field = path.split(separator: ".").dropLast().joined(separator: ".")
    guard let index = Int(path.dropFirst(field.count + 1)) else { return }
    let removed = drawn.filter { $0.value == "off" }.map(\.path)
    var original = 0
    for kept in 0...index {
      while removed.contains("\(field).\(original)") { original += 1 }
      if kept < index { original += 1 }
    }
    name.replace("item \(index + 1) of '\(field)'", with: "item \(original + 1) of '\(field)'")
    path = "\(field).\(original)"
  }

  /// Joins the faults of different runs; the order does not matter.
  package static func merge(_ others: [Self], into faults: inout [Self]) {
    faults.merge(others, by: \.name) {
      $0.runs &+= $1.runs
      $0.path = min($0.path, $1.path)
      $0.isInjected = $0.isInjected || $1.isInjected
      $0.hasActed = $0.hasActed || $1.hasActed
    }
    faults.sort { $0.name < $1.name }
  }
}
