import Classics
import ModelChecking
import PaperModels
import Testing

@Suite("Each variant of each model keeps the contract of a transition system")
struct ModelAuditTests {
  @Test(arguments: [false, true])
  func teleport(isRepaired: Bool) {
    let model = Teleport(
      budget: .init(updates: 1, retries: 1, replays: 1), isRepaired: isRepaired)
    #expect(SystemAudit(model, limit: 1_000).violations == [])
  }

  @Test(arguments: Handover.Variant.allCases)
  func handover(variant: Handover.Variant) {
    var environment = Handover.FaultAssumptions()
    (environment.isFifo, environment.hasByzantineSources) = (false, true)
    (environment.losses, environment.duplicates) = (1, 1)
    let model = Handover(blocks: 3, variant: variant, environment: environment)
    #expect(SystemAudit(model, limit: 2_000).violations == [])
  }

  @Test(arguments: [false, true])
  func hysteresisPub(isRepaired: Bool) {
    let model = HysteresisBreaker(window: 4, failures: 5, isRepaired: isRepaired)
    #expect(SystemAudit(model).violations == [])
  }

  @Test(arguments: XavierArgmax.Variant.allCases)
  func xavierArgmax(variant: XavierArgmax.Variant) {
    var proposals = XavierArgmax.CandidateSettings()
    (proposals.forged, proposals.utilities, proposals.byzantine) = ([3], 3, 1)
    let model = XavierArgmax(variant: variant, proposals: proposals)
    #expect(SystemAudit(model, limit: 1_000).violations == [])
  }

  @Test(arguments: [false, true])
  func projection(isRepaired: Bool) {
    let model = ReadModelProjector(
      slots: 3, unknown: [2], crashes: 1, errors: 1, isRepaired: isRepaired)
    #expect(SystemAudit(model, limit: 2_000).violations == [])
  }

  @Test(arguments: LivenessFormulas.Variant.allCases)
  func fairnessForms(variant: LivenessFormulas.Variant) {
    for commandsConflict in [false, true] {
      let model = LivenessFormulas(
        commands: 3, commandsConflict: commandsConflict, variant: variant)
      #expect(SystemAudit(model).violations == [])
    }
  }

  @Test(arguments: PhoenixStore.Variant.allCases)
  func phoenixStore(variant: PhoenixStore.Variant) {
    var size = PhoenixStore.Bounds(correct: 4, faults: 1, quorum: 3)
    size.faultyStores = 2
    size.events = 2
    let model = PhoenixStore(size, variant: variant, isSymmetric: true)
    #expect(SystemAudit(model, limit: 1_000).violations == [])
  }

  @Test(arguments: WritePath.Variant.allCases)
  func writePath(variant: WritePath.Variant) {
    let model = WritePath(commands: 2, forgeries: 2, maxCrashes: 1, variant: variant)
    #expect(SystemAudit(model).violations == [])
  }

  @Test(arguments: MtorGossip.Variant.allCases)
  func mtorGossip(variant: MtorGossip.Variant) {
    var size = MtorGossip.Bounds()
    (size.nodes, size.forged, size.losses, size.crashes) = (4, 1, 1, 1)
    #expect(SystemAudit(MtorGossip(size, variant: variant), limit: 1_000).violations == [])
  }

  @Test(arguments: XavierPBFT.Variant.allCases)
  func xavierPBFT(variant: XavierPBFT.Variant) {
    var size = XavierPBFT.Bounds()
    size.views = variant == .published ? 1 : 3
    #expect(
      SystemAudit(XavierPBFT(size, variant: variant, isSymmetric: true), limit: 1_000).violations
        == [])
    size.forgetful = 2
    #expect(
      SystemAudit(XavierPBFT(size, variant: variant, isSymmetric: true), limit: 1_000).violations
        == [])
  }

  @Test(arguments: Raft.Variant.allCases)
  func raft(variant: Raft.Variant) {
    for start in Raft.InitialState.allCases {
      let model = Raft(timeouts: 2, entries: 2, variant: variant, start: start)
      #expect(SystemAudit(model, limit: 800).violations == [])
    }
  }

  @Test(arguments: RaftMembership.Variant.allCases)
  func raftMembership(variant: RaftMembership.Variant) {
    let model = RaftMembership(terms: 3, entries: 3, variant: variant)
    #expect(SystemAudit(model, limit: 2_000).violations == [])
  }
}
