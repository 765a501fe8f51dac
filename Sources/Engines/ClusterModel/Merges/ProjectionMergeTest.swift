import NocturneDeterminism
import NocturneTemporalLogic

/// Tests that states of a projection with equal encodings behave alike, by the rule of
/// ``MergeSampling``.
///
/// A trial keeps the projection that its own steps yield. After each step, the formulas must see
/// the same facts as they did in the search.
struct ProjectionMergeTest<Fact: Canonical & Sendable> {
  /// A batch of facts, between two monitor states.
  struct Step {
    let source: UInt32
    let batch: UInt32
    let target: UInt32
  }

  private let monitors: MonitorStates<Fact>
  /// The positions in the log of the steps from each state.
  private var stepsFrom: [[Int]]
  private var random = RandomStream(seed: 0, name: "projections", index: 0)
  private var stepCount = 0

  init(_ monitors: MonitorStates<Fact>) {
    self.monitors = monitors
    stepsFrom = Array(repeating: [], count: monitors.states.count)
    for (index, step) in monitors.steps.enumerated() { stepsFrom[Int(step.source)].append(index) }
  }

  /// A projection that declares no state gets a few steps too, because it may be mistaken.
  private var effort: Int {
    let steps = monitors.steps.count
    return monitors.isStateless ? 64 + steps / 100 : min(2_000 + steps / 20, 20_000)
  }

  /// Returns nil if all trials agree with the search.
  ///
  /// - Parameter shouldStop: Ends the test early, but not within its first few steps.
  mutating func run(shouldStop: () -> Bool) -> MergeVerdict? {
    while !monitors.steps.isEmpty, stepCount < effort, stepCount < 1_000 || !shouldStop() {
      if trialAgrees() { continue }
      return .incomplete(
        reason: "the projection's 'encodeState' omits something: two states with one encoding "
          + "give the formulas different facts",
        hint: "encode all that can affect a later fact, or return false")
    }
    return nil
  }

  private mutating func trialAgrees() -> Bool {
    var step = monitors.steps[Int(random.randomBelow(UInt64(monitors.steps.count)))]
    var state = monitors.states[step.source]
    let prefersChanges = random.randomBelow(2) == 0
    for _ in 0..<MergeSampling.trialLength * (random.randomBelow(8) == 0 ? 4 : 1) {
      stepCount += 1
      _ = monitors.advance(&state, by: step.batch)
      // A state without an encoding stands for its whole history, and is never merged.
      guard let found = Self.visibleState(of: state),
        let expected = Self.visibleState(of: monitors.states[step.target])
      else { break }
      if found != expected { return false }
      let next = MergeSampling.nextStep(among: stepsFrom[Int(step.target)], &random) {
        [monitors, step] in prefersChanges && monitors.steps[$0].target != step.target
      }
      guard let next else { break }
      step = monitors.steps[next]
    }
    return true
  }

  /// Encodes the facts and the formulas' monitors; nil if the state has no complete encoding.
  private static func visibleState(of state: MonitorStates<Fact>.State) -> [UInt8]? {
    var whole = CanonicalWriter(capacity: 256)
    guard let formulas = state.formulas, formulas.encodeState(into: &whole) else { return nil }
    var writer = CanonicalWriter(capacity: 256)
    formulas.encodeFactsAndMonitors(into: &writer)
    return writer.bytes
  }
}
