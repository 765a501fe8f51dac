import NocturneKit
import NocturneOutcomes

/// A property that means nothing without a scenario's own faults, as `F recovered` without a crash.
///
/// A milder run must keep those faults. Otherwise it would fail for the lack of them.
struct FaultReliance {
  /// If false, the property is only vacuous without them.
  let failsWithoutFaults: Bool
  private let isProgress: Bool
  /// Further draws of the case. A fault that one of them lacks is no part of its question.
  private var otherDraws: [Scenario] = []

  private static let seedCount = 10
  /// The events that the runs without faults may take. A child's steps are slow.
  private static let maxWork: (swift: UInt64, child: UInt64) = (100_000, 10_000)

  /// Returns nil unless the property fails or is vacuous without any fault.
  ///
  /// A system declares its safety for all scenarios, so a violation without faults is a bug as a
  /// rule. It counts as reliance only if it is steady, and the scenario's faults prevent it.
  init?(
    of property: String, in scenario: Scenario, drawnFrom source: ScenarioCase,
    _ request: RunRequest, _ executor: Executor
  ) {
    let system = executor.system.variant(for: scenario)
    isProgress = system.demand(scenario, property).isProgress
    guard property != Panic.property, scenario.schedule == nil,
      system.describe(property, scenario.formulas)?.formula != nil,
      !Self.faults(among: scenario.faultItems, forProgress: isProgress).isEmpty
    else { return nil }
    var rerunner = Rerunner(executor.part("\(property) without faults"))
    rerunner.maxWork = system.schema.hello.isEmpty ? Self.maxWork.swift : Self.maxWork.child
    var request = request
    request.property = property
    request.known = []
    func verdicts(in scenario: Scenario?, seeds: Int, until isLast: (Bool) -> Bool) -> [Verdict] {
      guard let scenario else { return [] }
      var all: [Verdict] = []
      _ = rerunner.search(scenario, request, seeds: request.seed.seeds(at: 0..<seeds)) { run in
        all.append(run.record.result(of: property)?.verdict ?? .inconclusive)
        return isLast(!run.record.symptoms.isEmpty) ? true : nil
      }
      return all
    }
    let failures: [Verdict] = [.violated, .presumablyViolated]
    if isProgress || scenario.formulas.contains(where: { $0.name == property }) {
      let bare = verdicts(in: scenario.withoutAnyFault, seeds: Self.seedCount) { $0 }
      failsWithoutFaults = bare.contains(where: failures.contains)
      guard failsWithoutFaults || bare.allSatisfy({ $0 == .vacuous }) else { return nil }
      if !failsWithoutFaults, source.hasDraws {
        otherDraws = request.seed.seeds(at: 0..<Self.seedCount).compactMap {
          try? source.samplingRandomFields(seed: $0).scenario
        }
      }
    } else {
      failsWithoutFaults = true
      guard verdicts(in: scenario, seeds: 1, until: { $0 }) == [.holds],
        case let bare = verdicts(
          in: scenario.withoutAnyFault, seeds: Self.seedCount, until: { !$0 }),
        !bare.isEmpty, bare.allSatisfy(failures.contains)
      else { return nil }
    }
  }

  /// The scenario's own faults that a milder run must keep.
  func faults(among own: [FaultItem]) -> [FaultItem] {
    Self.faults(among: own, forProgress: isProgress).filter { fault in
      otherDraws.allSatisfy { $0.faultItems.contains(fault) }
    }
  }

  /// Safety cannot rely on a fault that comes by chance.
  private static func faults(among own: [FaultItem], forProgress: Bool) -> [FaultItem] {
    own.filter { forProgress || !$0.isRandom }
  }
}

extension Scenario {
  /// A planted bug goes too, because the question is what correct code needs. Nil if the other
  /// fields need a fault.
  fileprivate var withoutAnyFault: Scenario? {
    var bare = self
    bare.mutant = nil
    bare.removeDeaths()
    bare.removeFaultItems { _ in true }
    bare.removeCheck(keepsAdversary: false)
    return try? bare.validated()
  }

  /// The faults that the section `bug:` lists under `keeps`.
  var keptFaults: [FaultItem] {
    faultItems.filter { bug?.keptFaults.contains(path(of: $0)) == true }
  }
}
