import NocturneDeterminism
import NocturneDiagnostics

/// One mapping of a scenario, as validation sees it: which fields it sets, and where.
///
/// An edited value has no source. It sets the fields that differ from their defaults.
final class Section<Root: Sendable> {
  typealias Property = PartialKeyPath<Root>

  let context: ParseContext
  /// The fields without effect, which are not written.
  private(set) var hidden: [String] = []
  private let value: Root
  private let mapping: Mapping<Root>
  private let source: YAMLNode?

  init(_ value: Root, of mapping: Mapping<Root>, _ source: YAMLNode?, _ context: ParseContext) {
    self.value = value
    self.mapping = mapping
    self.source = source
    self.context = context
  }

  /// The source; empty for an edited value.
  var node: YAMLNode { source ?? .mapping([]) }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  private func field(_ property: Property) -> Field<Root>? {
    mapping.fields.first { $0.property == property }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func has(_ field: Field<Root>) -> Bool {
    if let source { return source[field.name] != nil }
    if case .required = field.absence { return true }
    return context.inField(field.name) { !field.isDefault(value, mapping.blank, context) }
  }

  func has(_ property: Property) -> Bool { field(property).map(has) ?? false }

  func name(of property: Property) -> String { field(property)?.name ?? "" }

  /// Returns the location of the field's value or of its `part`. An omitted one has its parent's.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func location(of property: Property?, part: String? = nil) -> SourceRange {
    let value = property.flatMap { node[name(of: $0)] }
    return (part.flatMap { value?.descendant([$0]) } ?? value ?? node).location
  }

  /// Returns the location of each item of a list; nil if an error has left fewer than it has.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func locations(ofItems property: Property, count: Int) -> [SourceRange]? {
    guard let source else { return Array(repeating: node.location, count: count) }
    guard let list = source[name(of: property)].flatMap(context.resolveReference),
      case .sequence(let items) = list.content, items.count == count
    else { return nil }
    return items.map(\.location)
  }

  /// Reports an error at a field, or at the whole mapping.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func report(
    _ code: ScenarioDiagnostic, at property: Property? = nil, part: String? = nil,
    _ message: String, hint: String? = nil
  ) {
    context.report(code, location(of: property, part: part), message, hint: hint)
  }

  /// Reports a "has no effect" diagnostic for each of these fields that the scenario sets.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func reject(
    _ properties: [Property], _ reason: @autoclosure () -> String, severity: Severity = .error,
    hint: String = "remove it; a case or --set removes a field with the value 'off'"
  ) {
    for field in properties.compactMap(field) where has(field) {
      let key = node.entries.first { $0.key == field.name }?.location ?? node.location
      // The system's own defaults are not the scenario's fault.
      if key == ParseContext.noLocation,
        context.isField(field.name, among: context.system.defaults.map(\.name))
      {
        continue
      }
      context.report(
        .noEffect, key, severity: severity, "'\(field.name)' has no effect \(reason())", hint: hint)
    }
  }

  /// Leaves these fields out when the mapping is written.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func hide(_ properties: [Property]) { hidden += properties.map(name(of:)) }

  func rejectAndHide(_ properties: [Property], _ reason: String) {
    reject(properties, reason)
    hide(properties)
  }

  /// Rejects these fields unless the system implements `setting`.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func reject(_ properties: [Property], unless setting: SystemSchema.OptionalNodeSetting) {
    if context.system.isUnknown || context.system.implements.contains(setting) { return }
    reject(
      properties, "in \(context.system.title)",
      hint: "remove it; if the nodes do use it, add '\(setting)' to the system's 'implements'")
  }

  /// Reports an error unless an interval ends after it begins.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func checkInterval(_ from: KeyPath<Root, Ticks>, _ until: KeyPath<Root, Ticks>) {
    let start = value[keyPath: from]
    let end = value[keyPath: until]
    guard end <= start else { return }
    report(
      .timesInverted, at: until,
      "'\(name(of: until))' (\(durationText(end))) is not after "
        + "'\(name(of: from))' (\(durationText(start)))",
      hint: "times count from the start of the run")
  }
}
