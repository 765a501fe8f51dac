import NocturneKit
import NocturneOutcomes

/// Takes faults out of a failing run while its symptom stays. The kinds that remain are its needs.
///
/// Any change moves all later events, so one seed cannot show that a fault is needed.
struct FaultPass {
  var rerunner: Rerunner
  /// The mildest run so far; nil until a fault has gone.
  private(set) var mildest: FailingRun?
  private(set) var scenario: Scenario
  /// The settings of every run, with the seed of the mildest.
  private(set) var request: RunRequest
  /// Whether a milder run may replace the failure.
  var isAllowed: (FailingRun) -> Bool = { _ in true }
  /// The faults that must stay, because the property relies on them.
  var kept: [FaultItem] = []
  /// The most events that the runs without one kind of fault may take.
  var maxWork = UInt64.max
  private let symptom: Symptom
  private let isStall: Bool
  /// The kinds without which the failure's own seed has passed.
  private var tried: [SavedBug.Need] = []

  init(_ symptom: Symptom, in scenario: Scenario, _ request: RunRequest, _ rerunner: Rerunner) {
    self.symptom = symptom
    self.scenario = scenario
    self.request = request
    self.rerunner = rerunner
    isStall = rerunner.system.demandsProgress(by: symptom.property, in: scenario)
  }

  var needs: [SavedBug.Need] { scenario.kindsOfFault(forProgress: isStall) }

  /// Returns whether the failure's own seed still fails without this kind of fault.
  @discardableResult
  mutating func remove(_ kind: SavedBug.Need) -> Bool {
    if tried.contains(kind) { return false }
    tried.append(kind)
    return keep(scenario.removing(kind, forProgress: isStall, kept: kept), offsets: 0...0)
  }

  /// Tries each kind of fault with the failure's own seed, and then with further ones.
  mutating func removeKinds(furtherSeeds: Int) {
    for kind in needs { remove(kind) }
    // A race may vanish by chance, but a stall rarely does.
    for kind in needs where !isStall {
      _ = keep(scenario.removing(kind, forProgress: isStall, kept: kept), offsets: 1...furtherSeeds)
    }
  }

  /// Tries each single fault with further seeds.
  mutating func removeSingleFaults(furtherSeeds: Int) {
    for index in scenario.faults.indices.reversed() where scenario.faults.indices.contains(index) {
      var milder = scenario
      milder.faults.remove(at: index)
      _ = keep(milder, offsets: 1...furtherSeeds)
    }
  }

  /// Takes out the entries that have not acted, so that the saved file can demand the others.
  ///
  /// - Parameter first: The record of the failure before this pass.
  mutating func removeIdleEntries(after first: RunRecord) {
    let listed = (mildest?.outcome.record ?? first).listedFaults
    let removed = scenario.singleEntries.map(FaultItem.fault).filter {
      ListedFault.isIdle(scenario.path(of: $0), among: listed) && !kept.contains($0)
    }
    if removed.isEmpty { return }
    var milder = scenario
    milder.removeFaultItems(where: removed.contains)
    _ = keep(milder, offsets: 0...0)
  }

  /// Goes on with the milder scenario, if one of these seeds fails in it.
  private mutating func keep(_ edited: Scenario?, offsets: ClosedRange<Int>) -> Bool {
    rerunner.maxWork = rerunner.work + min(maxWork, .max - rerunner.work)
    defer { rerunner.maxWork = .max }
    guard rerunner.canContinue, let milder = try? edited?.validated(), milder.has(kept),
      let run = rerunner.find(
        symptom, in: milder, request, seeds: request.seed.seeds(at: offsets), where: isAllowed)
    else { return false }
    mildest = run
    scenario = milder
    request.seed = run.seed
    return true
  }
}

extension SystemEntry {
  /// Whether a failure of this property is a lack of progress.
  func demandsProgress(by property: String, in scenario: Scenario) -> Bool {
    variant(for: scenario).demand(scenario, property).isLiveness
  }
}
