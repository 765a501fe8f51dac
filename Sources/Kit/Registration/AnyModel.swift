import Determinism
import ModelChecking

/// A type-erased model, so that the searches are compiled once for all models. The indirection
/// costs a few nanoseconds per step.
struct AnyModel: CompiledModel {
  private var model: any CompiledModel

  let width: Int
  let actions: [String]
  let propositions: [String]
  let pulses: UInt64
  let fairness: [ActionFairness]
  let independence: Independence?
  let hasSymmetry: Bool
  let hasConstraint: Bool
  let properties: [ModelProperty]
  let mayEnd: Bool
  let networkName: String?

  init(_ model: some CompiledModel) {
    self.model = model
    (width, actions, propositions) = (model.width, model.actions, model.propositions)
    (pulses, fairness, independence) = (model.pulses, model.fairness, model.independence)
    (hasSymmetry, hasConstraint) = (model.hasSymmetry, model.hasConstraint)
    (properties, mayEnd, networkName) = (model.properties, model.mayEnd, model.networkName)
  }

  var compound: Self? { Self.compound(of: model) }
  var condensed: Self? { Self.condensed(of: model) }
  var usesHints: Bool { model.usesHints }

  private static func compound(of model: some CompiledModel) -> Self? {
    model.compound.map { Self($0) }
  }

  private static func condensed(of model: some CompiledModel) -> Self? {
    model.condensed.map { Self($0) }
  }

  mutating func appendInitialStates(to buffer: inout SuccessorBuffer) {
    model.appendInitialStates(to: &buffer)
  }

  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    model.appendSuccessors(of: row, to: &buffer)
  }

  mutating func letter(of row: Span<UInt32>) -> UInt64 { model.letter(of: row) }

  mutating func letter(atRest row: Span<UInt32>) -> UInt64 { model.letter(atRest: row) }

  mutating func fingerprint(of row: Span<UInt32>) -> UInt64 { model.fingerprint(of: row) }

  mutating func fingerprint128(of row: Span<UInt32>) -> Fingerprint128 {
    model.fingerprint128(of: row)
  }

  mutating func canonicalise(_ row: inout MutableSpan<UInt32>) { model.canonicalise(&row) }

  mutating func isWithin(_ row: Span<UInt32>, from parent: Span<UInt32>) -> Bool {
    model.isWithin(row, from: parent)
  }

  mutating func steps(
    ofStep ordinal: Int, from before: Span<UInt32>, in compound: inout Self, at row: Span<UInt32>
  ) -> [Int]? {
    Self.steps(ofStep: ordinal, from: before, in: &compound, at: row, of: &model)
  }

  private static func steps<Model: CompiledModel>(
    ofStep ordinal: Int, from before: Span<UInt32>, in compound: inout Self, at row: Span<UInt32>,
    of model: inout Model
  ) -> [Int]? {
    guard var other = compound.model as? Model else { return nil }
    defer { compound.model = other }
    return model.steps(ofStep: ordinal, from: before, in: &other, at: row)
  }

  mutating func demands(
    ofAction action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 { model.demands(ofAction: action, from: row, to: next) }

  mutating func demands(enabledIn row: Span<UInt32>, taken: UInt64) -> UInt64 {
    model.demands(enabledIn: row, taken: taken)
  }

  mutating func encodeMemory() -> [UInt8] { model.encodeMemory() }
  mutating func decodeMemory(_ bytes: [UInt8]) -> Bool { model.decodeMemory(bytes) }
  var memoryBytes: Int { model.memoryBytes }
  mutating func adoptNotes(of other: Self) { Self.adoptNotes(of: other, in: &model) }

  private static func adoptNotes<Model: CompiledModel>(of other: Self, in model: inout Model) {
    if let other = other.model as? Model { model.adoptNotes(of: other) }
  }

  mutating func describe(_ row: Span<UInt32>) -> String { model.describe(row) }

  func variables(of row: Span<UInt32>) -> [ModelVariable] { model.variables(of: row) }

  func changes(from row: Span<UInt32>, to next: Span<UInt32>) -> [ModelVariable] {
    model.changes(from: row, to: next)
  }

  mutating func text(
    ofAction action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> String { model.text(ofAction: action, from: row, to: next) }
}
