import Diagnostics

/// Reads the declared fields of a YAML mapping, and reports unknown keys.
final class MappingReader {
  let node: YAMLNode
  let context: ParseContext
  private let fields: [any AnyField]
  private var unread: [String]
  /// The effective values recorded for each field, in the order of reading.
  private var settings: [(field: Int, list: [Named<String>])] = []

  /// Reports an error and returns nil if `node` is not a mapping.
  ///
  /// - Parameters:
  ///   - name: Describes the mapping in messages, such as "a crash".
  ///   - noun: Describes its keys in messages, such as "parameter".
  ///   - code: The diagnostic code for unknown keys.
  init?(
    _ node: YAMLNode, name: String, fields: [any AnyField], context: ParseContext,
    noun: String = "field", code: ScenarioDiagnostic = .unknownField
  ) {
    self.node = node
    self.context = context
    self.fields = fields
    unread = fields.map(\.name)
    guard case .mapping(let entries) = node.content else {
      let names = fields.map(\.name).joined(separator: ", ")
      context.report(
        .wrongShape, node.location, "expected a mapping (\(name)), found \(node.noun)",
        hint: "fields: \(names)")
      return nil
    }
    for entry in entries where !fields.contains(where: { $0.name == entry.key }) {
      context.reportUnknownName(
        entry.key, entry.location, noun: noun, of: name, known: fields.map(\.name), code: code)
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func hasField<Value>(_ field: Field<Value>) -> Bool { node[field.name] != nil }

  /// Returns the location of the field's value, or of the mapping if the field is omitted.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func location<Value>(of field: Field<Value>) -> SourceRange {
    node[field.name]?.location ?? node.location
  }

  /// The value of a field, or its default if the field is omitted or invalid.
  subscript<Value>(field: Field<Value>) -> Value { read(field).value }

  /// Reads a field. `isGiven` is true if the mapping has a valid value for it.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func read<Value>(_ field: Field<Value>) -> (value: Value, isGiven: Bool) {
    unread.removeAll { $0 == field.name }
    let mark = context.settings.count
    defer { moveSettingsFromContext(of: field.name, from: mark) }
    return context.withPathComponent(field.name) {
      if let child = node[field.name] {
        if let value = context.parseValue(field.kind, child) { return (value, true) }
        return (context.withoutReporting { fallbackValue(field) }, false)
      }
      switch field.absent {
      case .text, .value: return (fallbackValue(field), false)
      case .derived(let value, _): return (value, false)
      case .required(let value):
        context.report(
          .missingField, node.location, "'\(field.name)' is missing",
          hint: "\(field.name): \(field.about)")
        return (value, false)
      }
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  private func fallbackValue<Value>(_ field: Field<Value>) -> Value {
    switch field.absent {
    case .text(let text):
      guard let value = context.parseDefaultValue(field.kind, text) else {
        preconditionFailure("the default '\(text)' of \(field.name) is not one")
      }
      return value
    case .value(let value, _), .derived(let value, _), .required(let value): return value
    }
  }

  private func moveSettingsFromContext(of name: String, from mark: Int) {
    guard let index = fields.firstIndex(where: { $0.name == name }) else { return }
    settings.append((index, context.removeRecordedSettings(from: mark)))
  }

  /// Records the computed default of an omitted field in the list of settings.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func recordComputedDefault<Value>(_ field: Field<Value>, _ text: String) {
    let mark = context.settings.count
    context.withPathComponent(field.name) { context.recordEffectiveValue(text) }
    moveSettingsFromContext(of: field.name, from: mark)
  }

  /// Records the computed default of an omitted nested field in the list of settings.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func recordComputedDefault<Outer, Value>(
    _ outer: Field<Outer>, _ field: Field<Value>, _ text: String
  ) {
    let mark = context.settings.count
    context.withPathComponent(outer.name) {
      context.withPathComponent(field.name) { context.recordEffectiveValue(text) }
    }
    moveSettingsFromContext(of: outer.name, from: mark)
  }

  /// Reports a "has no effect" diagnostic for each of these fields that the scenario sets.
  func rejectIfSet(
    _ ineffective: [any AnyField], _ reason: String, severity: Severity = .error,
    hint: String = "remove it; a case or --set removes a field with the value 'off'"
  ) {
    for entry in node.entries
    where entry.location.text != ParseContext.noLocation.text
      && ineffective.contains(where: { $0.name == entry.key })
    {
      context.report(
        .noEffect, entry.location, severity: severity, "'\(entry.key)' has no effect \(reason)",
        hint: hint)
    }
  }

  /// Reports an error if any of these fields is set, and hides them from the effective settings.
  func rejectAndHideFields(_ ineffective: [any AnyField], _ reason: String) {
    rejectIfSet(ineffective, reason)
    settings.removeAll { part in ineffective.contains { $0.name == fields[part.field].name } }
  }

  /// Rejects these fields unless the system implements `setting`.
  func rejectUnlessSupported(
    _ setting: SystemSchema.OptionalNodeSetting, fields written: [any AnyField]
  ) {
    let system = context.system
    if system.isUnknown || system.implements.contains(setting) { return }
    rejectIfSet(
      written, "in \(system.title)",
      hint: "remove it; if the nodes do use it, add '.\(setting)' to the system's 'implements'")
  }

  /// Ends the mapping, and lists its settings in the order in which the fields are declared.
  ///
  /// - Precondition: Every declared field was read, so that none is silently ignored.
  func finishAndRecordSettings() {
    precondition(unread.isEmpty, "fields are in the table but not read: \(unread)")
    for index in fields.indices {
      for part in settings where part.field == index { context.appendSettings(part.list) }
    }
  }
}
