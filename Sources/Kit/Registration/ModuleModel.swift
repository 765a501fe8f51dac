import NocturneDeterminism
import NocturneDiagnostics
import NocturneModelChecking
import NocturneOutcomes
import NocturneShippedSpecs
import NocturneTLAModel
import NocturneTLAPlus
import NocturneTemporalLogic

/// A module of `specs/` as a model for `nocturne check`.
///
/// A variant is a list of configurations. Each property is checked with the constants for which
/// TLC recorded its verdict, so a check can take several searches.
struct ModuleModel: Sendable {
  let module: String
  /// Those that hold come first. The first of a variant serves where no other is named.
  private let configurations: [RecordedConfiguration]

  /// - Precondition: `specs/` has the module, with a configuration that has a verdict.
  init(_ module: String) {
    self.module = module
    let all = SpecLibrary.configurations(of: module).compactMap(RecordedConfiguration.init)
    precondition(!all.isEmpty, "specs/ has no configuration of \(module)")
    configurations =
      all.filter { $0.violated == nil }.sorted { $0.decided.count > $1.decided.count }
      + all.filter { $0.violated != nil }
  }

  private func configurations(of variant: String) -> [RecordedConfiguration] {
    configurations.filter { $0.variants.contains(variant) }
  }

  // MARK: What can be chosen

  var bounds: [ModelBound] {
    configurations(of: variants[0].name)[0].numbers.map {
      ModelBound($0.name, 0...Int(Int32.max), defaultValue: $0.value, about: "a constant")
    }
  }

  /// The default is `repaired`, or else the first variant that violates nothing.
  var variants: [ModelVariant] {
    configurations.flatMap(\.variants).withoutRepeats.map { name in
      let own = configurations(of: name)
      var variant = ModelVariant(
        name, about: own[0].name + (own.count > 1 ? " and \(own.count - 1) more" : ""),
        violates: own.compactMap(\.violated).withoutRepeats)
      variant.properties = own.flatMap(\.decided).withoutRepeats
      variant.reductions = own.contains(where: \.hasSymmetry) ? ["symmetry"] : []
      return variant
    }.sorted {
      ($0.name == "repaired" ? 0 : 1, min($0.violates.count, 1), $0.name)
        < ($1.name == "repaired" ? 0 : 1, min($1.violates.count, 1), $1.name)
    }
  }

  var properties: [ModelProperty] {
    configurations.flatMap(\.decided).withoutRepeats.map { name in
      if name == ModelProperty.noDeadlock.name { return .noDeadlock }
      let isInvariant = configurations.contains { $0.invariants.contains(name) }
      return ModelProperty(
        name, isInvariant ? .always : .temporal, name, about: "",
        tla: "\(module)!\(name)")
    }
  }

  // MARK: Checking

  func check(_ request: ModelCheckRequest, as name: String) throws(ModelCheckError)
    -> ModelCheckResult
  {
    let own = configurations(of: request.variant)
    let known = properties
    let chosen = (known + [.noDeadlock]).withoutRepeats.filter {
      request.properties.contains($0.name)
    }
    // The configuration whose constants each property gets.
    let homes = chosen.map { property in
      own.first { $0.violated == property.name } ?? own.first { $0.decided.contains(property.name) }
        ?? own[0]
    }
    var record: ModelCheckResult?
    for (index, model) in homes.enumerated()
    where !homes[..<index].contains(where: model.hasSameModel) {
      let group = zip(chosen, homes).filter { $1.hasSameModel(as: model) }.map(\.0)
      let part = try check(group, with: model, request, as: name)
      record =
        record?.adding(part, from: model, hasBounds: request.bounds.contains { $0 != nil }) ?? part
    }
    guard var record else { preconditionFailure("a check without a property") }
    let results = record.properties
    record.properties = chosen.flatMap { property in results.filter { $0.name == property.name } }
    return record
  }

  /// A search ends at its first violation, so it is repeated for the remaining properties.
  private func check(
    _ properties: [ModelProperty], with model: RecordedConfiguration, _ request: ModelCheckRequest,
    as name: String
  ) throws(ModelCheckError) -> ModelCheckResult {
    var record = try search(for: properties, with: model, request)
    record.model = name
    record.variant = request.variant
    record.bounds = constants(request.bounds, over: model)
    record.properties = record.properties.compactMap { result in
      var result = result
      guard let property = properties.first(where: { $0.name == result.name }) else { return nil }
      result.about = property.about
      result.tla = property.tla
      return result
    }
    let open = properties.filter { !record.properties.map(\.name).contains($0.name) }
    if open.isEmpty { return record }
    var rest = try check(open, with: model, request, as: name)
    rest.properties += record.properties
    return rest
  }

  private func search(
    for properties: [ModelProperty], with model: RecordedConfiguration, _ request: ModelCheckRequest
  ) throws(ModelCheckError) -> ModelCheckResult {
    let (specification, check): (Specification, SpecCheck)
    do { specification = try compile(model, checking: properties, request.bounds) } catch {
      throw ModelCheckError(error)
    }
    do { check = try SpecCheck(specification, request.options, walks: request.randomWalks) } catch {
      switch error {
      case .refused(let diagnostics): throw .spec(diagnostics)
      case .spill(let error): throw .engine(.spill(error))
      }
    }
    // An error in an evaluation decides nothing, even if it is inside a property.
    guard [nil, .invariant, .action, .temporal, .deadlock].contains(check.kind) else {
      throw ModelCheckError(SpecError(check.diagnostics))
    }
    return check.record
  }

  func walk(_ variant: String, _ bounds: [Int?]) throws(SpecError) -> any SteppableModel {
    let model = configurations(of: variant)[0]
    let invariants = properties.filter { $0.kind == .always && $0 != .noDeadlock }
    let stepper = SpecStepper(try compile(model, checking: invariants, bounds))
    try stepper.checkAssumptions()
    return stepper
  }

  /// The numbers of a configuration, replaced by the bounds that are given.
  private func constants(_ values: [Int?], over model: RecordedConfiguration)
    -> [(name: String, value: Int)]
  {
    var constants = model.numbers
    for case (let bound, let value?) in zip(bounds, values) {
      if let index = constants.firstIndex(where: { $0.name == bound.name }) {
        constants[index].value = value
      } else {
        constants.append((bound.name, value))
      }
    }
    return constants
  }

  private func compile(
    _ model: RecordedConfiguration, checking properties: [ModelProperty], _ bounds: [Int?]
  ) throws(SpecError) -> Specification {
    let checks = properties.filter { $0 != .noDeadlock }.map {
      ($0.kind == .always ? "INVARIANT " : "PROPERTY ") + $0.name
    }
    let deadlock = properties.contains(.noDeadlock) ? [] : ["CHECK_DEADLOCK FALSE"]
    let text = (model.model + checks + deadlock).joined(separator: "\n")
    guard let root = SpecLibrary.module("MC" + module) else {
      preconditionFailure("specs/ has no MC\(module).tla")
    }
    return try Specification(
      ModuleSet(root: root, find: SpecLibrary.module),
      Configuration(parsing: SourceText(name: model.source.name, text: text)),
      constants: constants(bounds, over: model).map { ($0.name, .int($0.value)) })
  }
}

extension ModelCheckResult {
  /// The result with the verdicts of a search that had other constants.
  fileprivate func adding(_ other: Self, from model: RecordedConfiguration, hasBounds: Bool) -> Self
  {
    var result = self
    for var property in other.properties {
      property.premise =
        "with the constants of \(model.name)" + (hasBounds ? ", changed by the bounds" : "")
      result.properties.append(property)
    }
    result.limit = limit ?? other.limit
    result.isComplete = isComplete && other.isComplete
    return result
  }
}

extension Array where Element: Equatable {
  var withoutRepeats: Self { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}
