import NocturneKit
import NocturneDiagnostics
import NocturneModelChecking
import NocturneOutcomes

/// A model with its chosen variant and bounds.
struct ModelCheckTarget: CheckTarget {
  private let model: ModelEntry
  private let variant: ModelVariant
  private let bounds: [Int]
  let properties: [String]
  let reductions: [CheckSettings.Reduction]
  let warnings: [Diagnostic] = []

  init(_ model: ModelEntry, _ options: CheckOptions) throws(RunFailure) {
    self.model = model
    variant = try model.chooseVariant(options)
    bounds = try model.chooseBounds(options)
    properties = try model.chooseProperties(options)
    reductions = try model.chooseReductions(options)
  }

  var arguments: [String] { arguments(with: bounds) }

  /// The arguments of a search, with its first bound raised by one; nil if none can grow.
  func arguments(beyond record: ModelCheckResult) -> [String]? {
    for (index, bound) in model.bounds.enumerated() {
      guard let value = record.bounds.first(where: { $0.name == bound.name })?.value,
        value < bound.range.upperBound
      else { continue }
      var larger = bounds
      larger[index] = value + 1
      return arguments(with: larger)
    }
    return nil
  }

  private func arguments(with bounds: [Int]) -> [String] {
    let values = zip(model.bounds, bounds).map { "\($0.name)=\($1)" }.joined(separator: ",")
    return [model.name, "--variant", variant.name] + (values.isEmpty ? [] : ["--bounds", values])
  }

  func configure(_ request: inout ModelCheckRequest) {
    request.variant = variant.name
    request.bounds = bounds
    request.options.limits.bytes = 4 << 30
  }

  func search(_ request: ModelCheckRequest) throws(ModelCheckError) -> CheckOutcome {
    CheckOutcome(record: try model.run(request), scripts: [])
  }

  func startWalk() throws(ModelCheckError) -> any SteppableModel {
    try model.walk(variant.name, bounds)
  }

  func addNameAndSettings(_ record: inout ModelCheckResult) {
    record.model = model.name
    record.variant = variant.name
    record.settings = ["variant \(variant.name)"]
  }

  func addExpectations(to record: inout ModelCheckResult) {
    for (index, property) in record.properties.enumerated() {
      record.properties[index].expected =
        variant.violates.contains(property.name) ? .violated : .holds
    }
  }
}

extension ModelEntry {
  fileprivate func chooseVariant(_ options: CheckOptions) throws(RunFailure) -> ModelVariant {
    guard let chosen = options.variant else { return variants[0] }
    if let variant = variants.first(where: { $0.name == chosen }) { return variant }
    throw .checkInputError(
      [name, "--variant", chosen], CheckDiagnostic.unknownVariant,
      "'\(name)' has no variant '\(chosen)'",
      hint: DidYouMean.hint(for: chosen, among: variants.map(\.name), kind: "variants"))
  }

  fileprivate func chooseProperties(_ options: CheckOptions) throws(RunFailure) -> [String] {
    let all = properties.map(\.name)
    // A model whose runs may end is checked for deadlocks only on request. Partial-order reduction
    // of a cluster merges steps, and so cannot detect them.
    let mergesSteps = engine == .cluster && options.reductions?.contains(.por) == true
    let deadlock = ModelProperty.noDeadlock.name
    let known = all.contains(deadlock) || mergesSteps ? all : all + [deadlock]
    if let unknown = options.properties.first(where: { !known.contains($0) }) {
      throw .checkInputError(
        [name, "--property", unknown], RunDiagnostic.unknownProperty,
        "'\(name)' has no property '\(unknown)'",
        hint: DidYouMean.hint(for: unknown, among: known, kind: "properties"))
    }
    if !options.properties.isEmpty { return options.properties }
    return options.ignoresExpectations ? known : all
  }

  fileprivate func chooseReductions(_ options: CheckOptions)
    throws(RunFailure) -> [CheckSettings.Reduction]
  {
    let chosen = options.reductions ?? []
    if let unsupported = chosen.first(where: { !reductions.contains($0.rawValue) }) {
      throw .checkCommandError(
        [name, "--reduce", chosen.argument], CheckDiagnostic.unsupportedReduction,
        "'\(name)' does not support the reduction '\(unsupported)'",
        hint: "it allows: \((["none"] + reductions).joined(separator: ", "))")
    }
    return engine == .cluster ? chosen.strongest : chosen
  }

  /// Returns the values of all bounds, in the model's order.
  fileprivate func chooseBounds(_ options: CheckOptions) throws(RunFailure) -> [Int] {
    func invalidBoundError(_ message: String, nearest: String? = nil) -> RunFailure {
      let known = bounds.map { "\($0.name) from \($0.range.lowerBound) to \($0.range.upperBound)" }
      let allowed = known.isEmpty ? "it has none" : "bounds: \(known.joined(separator: ", "))"
      return .checkCommandError(
        [name, "--bounds", options.boundsArgument], CheckDiagnostic.badBound, message,
        hint: (nearest.map { "did you mean '\($0)'? " } ?? "") + allowed)
    }
    var values = [Int?](repeating: nil, count: bounds.count)
    for setting in options.bounds {
      guard let index = bounds.firstIndex(where: { $0.name == setting.key }) else {
        throw invalidBoundError(
          "'\(name)' has no bound '\(setting.key)'",
          nearest: DidYouMean.closestSpelling(to: setting.key, among: bounds.map(\.name)))
      }
      guard setting.value.allSatisfy(\.isNumber), let value = Int(setting.value),
        bounds[index].range.contains(value)
      else { throw invalidBoundError("'\(setting.argument)' is not a bound of '\(name)'") }
      if values[index] != nil { throw invalidBoundError("'\(setting.key)' is given twice") }
      values[index] = value
    }
    return zip(values, bounds).map { $0 ?? $1.defaultValue }
  }
}
