import NocturneDeterminism
import NocturneModelChecking

/// A type-erased model, so that the searches are compiled once for all models. The indirection
/// costs a few nanoseconds per step.
struct AnyModel: CompiledModel {
  private var model: any CompiledModel

  let width: Int
  let actions: [String]
  let propositions: [String]
  let pulses: UInt64
  let fairness: [ActionFairness]
  let hasSymmetry: Bool
  let hasConstraint: Bool
  let properties: [ModelProperty]
  let mayTerminate: Bool
  let networkName: String?

  init(_ model: some CompiledModel) {
    self.model = model
    width = model.width
    actions = model.actions
    propositions = model.propositions
    pulses = model.pulses
    fairness = model.fairness
    hasSymmetry = model.hasSymmetry
    hasConstraint = model.hasConstraint
    properties = model.properties
    mayTerminate = model.mayTerminate
    networkName = model.networkName
  }

  var compound: Self? { model.compound.map { Self($0) } }
  var hasFailed: Bool { model.hasFailed }
  var hasSampled: Bool { model.hasSampled }

  mutating func beginWalk(_ number: Int) { model.beginWalk(number) }

  mutating func appendInitialStates(to buffer: inout SuccessorBuffer) {
    model.appendInitialStates(to: &buffer)
  }

  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    model.appendSuccessors(of: row, to: &buffer)
  }

  mutating func truePropositions(in row: Span<UInt32>) -> UInt64 { model.truePropositions(in: row) }

  mutating func fingerprint(of row: Span<UInt32>) -> UInt64 { model.fingerprint(of: row) }

  mutating func fingerprint128(of row: Span<UInt32>) -> Fingerprint128 {
    model.fingerprint128(of: row)
  }

  mutating func canonicalise(_ row: inout MutableSpan<UInt32>) { model.canonicalise(&row) }

  mutating func satisfiesConstraint(_ row: Span<UInt32>, from parent: Span<UInt32>) -> Bool {
    model.satisfiesConstraint(row, from: parent)
  }

  mutating func splitIntoSingleSteps(
    ofStep ordinal: Int, from before: Span<UInt32>, in compound: inout Self, at row: Span<UInt32>
  ) -> [Int]? {
    Self.singleSteps(ofStep: ordinal, from: before, in: &compound, at: row, of: &model)
  }

  private static func singleSteps<Model: CompiledModel>(
    ofStep ordinal: Int, from before: Span<UInt32>, in compound: inout Self, at row: Span<UInt32>,
    of model: inout Model
  ) -> [Int]? {
    guard var other = compound.model as? Model else { return nil }
    defer { compound.model = other }
    return model.splitIntoSingleSteps(ofStep: ordinal, from: before, in: &other, at: row)
  }

  mutating func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 { model.fairActions(takenBy: action, from: row, to: next) }

  mutating func fairActions(enabledIn row: Span<UInt32>, taken: UInt64) -> UInt64 {
    model.fairActions(enabledIn: row, taken: taken)
  }

  mutating func encodeCheckpointData() -> [UInt8]? { model.encodeCheckpointData() }
  mutating func restoreCheckpointData(_ bytes: [UInt8]) -> Bool {
    model.restoreCheckpointData(bytes)
  }
  var memoryBytes: Int { model.memoryBytes }

  func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    model.describeVariables(of: row)
  }

  func changedVariables(from row: Span<UInt32>, to next: Span<UInt32>) -> [ModelVariable] {
    model.changedVariables(from: row, to: next)
  }

  mutating func describeStep(
    action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> String { model.describeStep(action: action, from: row, to: next) }
}
