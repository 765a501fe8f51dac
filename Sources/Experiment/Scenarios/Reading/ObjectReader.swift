import Diagnostics

/// Reads the declared fields of a YAML mapping, and reports unknown keys.
final class ObjectReader {
  let node: YAMLNode
  let reading: Reading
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
    _ node: YAMLNode, name: String, fields: [any AnyField], reading: Reading,
    noun: String = "field", code: ScenarioDiagnostic = .unknownField
  ) {
    self.node = node
    self.reading = reading
    self.fields = fields
    unread = fields.map(\.name)
    guard case .mapping(let entries) = node.content else {
      let names = fields.map(\.name).joined(separator: ", ")
      reading.report(
        .wrongShape, node.place, "expected a mapping (\(name)), found \(node.noun)",
        hint: "fields: \(names)")
      return nil
    }
    for entry in entries where !fields.contains(where: { $0.name == entry.key }) {
      reading.reportUnknown(
        entry.key, entry.place, noun: noun, of: name, known: fields.map(\.name), code: code)
    }
  }

  /// Whether the mapping sets the field.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func has<Value>(_ field: Field<Value>) -> Bool { node[field.name] != nil }

  /// Returns the location of the field's value, or of the mapping if the field is omitted.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func place<Value>(of field: Field<Value>) -> SourceRange { node[field.name]?.place ?? node.place }

  /// The value of a field, or its default if the field is omitted or invalid.
  subscript<Value>(field: Field<Value>) -> Value { read(field).value }

  /// Reads a field. `isGiven` is true if the mapping has a valid value for it.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func read<Value>(_ field: Field<Value>) -> (value: Value, isGiven: Bool) {
    unread.removeAll { $0 == field.name }
    let mark = reading.settings.count
    defer { collectSettings(of: field.name, from: mark) }
    return reading.withPathComponent(field.name) {
      if let child = node[field.name] {
        if let value = reading.read(field.kind, child) { return (value, true) }
        return (reading.quietly { fallbackValue(field) }, false)
      }
      switch field.absent {
      case .text, .value: return (fallbackValue(field), false)
      case .derived(let value, _): return (value, false)
      case .required(let value):
        reading.report(
          .missingField, node.place, "'\(field.name)' is missing",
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
      guard let value = reading.readDefault(field.kind, text) else {
        preconditionFailure("the default '\(text)' of \(field.name) is not one")
      }
      return value
    case .value(let value, _), .derived(let value, _), .required(let value): return value
    }
  }

  private func collectSettings(of name: String, from mark: Int) {
    guard let index = fields.firstIndex(where: { $0.name == name }) else { return }
    settings.append((index, reading.takeSettings(from: mark)))
  }

  /// Records the computed default of an omitted field in the list of settings.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func recordComputedDefault<Value>(_ field: Field<Value>, _ text: String) {
    let mark = reading.settings.count
    reading.withPathComponent(field.name) { reading.recordSetting(text) }
    collectSettings(of: field.name, from: mark)
  }

  /// Records the computed default of an omitted nested field in the list of settings.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func recordComputedDefault<Outer, Value>(
    _ outer: Field<Outer>, _ field: Field<Value>, _ text: String
  ) {
    let mark = reading.settings.count
    reading.withPathComponent(outer.name) {
      reading.withPathComponent(field.name) { reading.recordSetting(text) }
    }
    collectSettings(of: outer.name, from: mark)
  }

  /// Reports `no-effect` for each of these fields that the scenario sets.
  func refuse(
    _ ineffective: [any AnyField], _ reason: String, severity: Severity = .error,
    hint: String = "remove it; a case or --set removes a field with the value 'off'"
  ) {
    for entry in node.entries
    where entry.place.text != Reading.noLocation.text
      && ineffective.contains(where: { $0.name == entry.key })
    {
      reading.report(
        .noEffect, entry.place, severity: severity, "'\(entry.key)' has no effect \(reason)",
        hint: hint)
    }
  }

  /// Rejects these fields, and removes their defaults from the list of settings.
  func rejectAndOmit(_ ineffective: [any AnyField], _ reason: String) {
    refuse(ineffective, reason)
    settings.removeAll { part in ineffective.contains { $0.name == fields[part.field].name } }
  }

  /// Rejects these fields unless the system implements `setting`.
  func require(_ setting: SystemSchema.NodeSetting, for written: [any AnyField]) {
    let system = reading.system
    if system.isStandIn || system.implements.contains(setting) { return }
    refuse(
      written, "in the system '\(system.name)'",
      hint: "remove it; if the nodes do use it, add '.\(setting)' to the system's 'implements'")
  }

  /// Ends the mapping, and lists its settings in the order in which the fields are declared.
  ///
  /// - Precondition: Every declared field was read, so that none is silently ignored.
  func finish() {
    precondition(unread.isEmpty, "fields are in the table but not read: \(unread)")
    for index in fields.indices {
      for part in settings where part.field == index { reading.appendSettings(part.list) }
    }
  }
}
