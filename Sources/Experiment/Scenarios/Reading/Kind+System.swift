import Determinism

extension Kind where Value == VariantChoice {
  /// Accepts one protocol variant, or a mapping from operators to variants.
  static var variant: Kind {
    Kind(
      shape: .either([
        .words(VariantChoice.Variant.allCases.map(\.rawValue)),
        .map(key: "operators", value: .words(VariantChoice.Variant.allCases.map(\.rawValue))),
      ]),
      read: { node, reading in
        guard case .mapping(let entries) = node.content else {
          return readVariant(node, reading).map { VariantChoice(base: $0) }
        }
        let known = ["default"] + reading.system.operators
        let base = reading.system.variants.first.flatMap(VariantChoice.Variant.init) ?? .repaired
        var choice = VariantChoice(base: base)
        for entry in entries {
          guard known.contains(entry.key) else {
            reading.reportUnknown(
              entry.key, entry.place, noun: "operator", known: known, code: .unknownOperator)
            continue
          }
          guard let value = reading.resolveReference(entry.value),
            let variant = readVariant(value, reading)
          else { continue }
          if entry.key == "default" {
            choice.base = variant
          } else {
            choice.operators.append(Named(entry.key, variant))
          }
        }
        return choice
      },
      write: { choice in
        guard !choice.operators.isEmpty else { return choice.base.rawValue }
        let operators = choice.operators.map { "\($0.name): \($0.value.rawValue)" }
        return "{default: \(choice.base.rawValue), \(operators.joined(separator: ", "))}"
      })
  }

  private static func readVariant(
    _ node: YAMLNode, _ reading: Reading
  ) -> VariantChoice.Variant? {
    let kind = Kind<VariantChoice.Variant>.keyword("variant")
    guard let variant = kind.read(node, reading) else { return nil }
    if !reading.system.isStandIn, !reading.system.variants.contains(variant.rawValue) {
      reading.report(
        .notYetExecutable, node.place,
        "the variant '\(variant.rawValue)' of '\(reading.system.name)' cannot be executed yet",
        hint: "available: \(reading.system.variants.joined(separator: ", "))")
    }
    return variant
  }
}

extension Kind where Value == Parameters {
  /// Accepts the parameters that the selected system declares.
  static var systemParameters: Kind {
    Kind(
      shape: .map(key: "the system's parameters", value: .anything("the system's default")),
      read: { node, reading in
        Parameters.read(
          node, of: "the system '\(reading.system.name)'", table: reading.system.parameters,
          noun: "parameter", reading)
      },
      write: { _ in nil })
  }
}

extension Parameters {
  /// Parses a mapping whose keys are the parameters declared in `table`.
  static func read(
    _ node: YAMLNode, of owner: String, table: [SystemSchema.Parameter], noun: String,
    _ reading: Reading
  ) -> Parameters? {
    let fields = table.map(Self.makeField)
    guard
      let reader = ObjectReader(
        node, name: owner, fields: fields, reading: reading, noun: noun, code: .unknownParameter)
    else { return nil }
    let parameters = Parameters(values: fields.map { Named($0.name, reader[$0]) })
    reader.finish()
    return parameters
  }

  private static func makeField(_ parameter: SystemSchema.Parameter) -> Field<ParameterValue> {
    let absent: Field<ParameterValue>.DefaultValue =
      parameter.standard.map { .text($0) } ?? .required(placeholder: .boolean(false))
    return Field(parameter.name, valueType(parameter.kind), absent: absent, parameter.about)
  }

  private static func valueType(_ kind: ParameterKind) -> Kind<ParameterValue> {
    switch kind {
    case .count(let range): Kind<Int>.count(range).map(ParameterValue.count)
    case .duration: Kind<Ticks>.duration.map(ParameterValue.duration)
    case .probability: Kind<Probability>.probability.map(ParameterValue.probability)
    case .rate: Kind<Rate>.rate.map(ParameterValue.rate)
    case .size:
      // The limit is low because every node may hold copies of the data.
      Kind<Int>.size(0...(64 << 20), "0 B to 64 MiB").map(ParameterValue.size)
    case .boolean: Kind<Bool>.boolean.map(ParameterValue.boolean)
    case .word(let words):
      Kind<String>.declaredName("word", .unknownWord) { _ in words }.map(ParameterValue.word)
    case .nodes: Kind<NodeSet>.nodes.map(ParameterValue.nodes)
    }
  }
}

extension Kind {
  /// Transforms the parsed value. The list of settings shows the value before the transformation.
  fileprivate func map<Other: Sendable>(
    _ transform: @escaping @Sendable (Value) -> Other
  ) -> Kind<Other> {
    Kind<Other>(
      shape: shape,
      read: { node, reading in
        guard let value = read(node, reading) else { return nil }
        if let text = write(value) { reading.recordSetting(text) }
        return transform(value)
      },
      write: { _ in nil })
  }
}

extension Kind where Value == [Named<Ticks>] {
  /// The costs of the system's operations.
  static var costs: Kind {
    Kind(
      shape: .map(key: "the system's operations", value: Kind<Ticks>.duration.shape),
      read: { node, reading in
        let fields = reading.system.operations.map {
          Field($0.name, Kind<Ticks>.duration, $0.price, $0.about)
        }
        guard
          let reader = ObjectReader(
            node, name: "the system '\(reading.system.name)'", fields: fields, reading: reading,
            noun: "operation", code: .unknownOperation)
        else { return nil }
        let costs = fields.map { Named($0.name, reader[$0]) }
        reader.finish()
        return costs
      },
      write: { _ in nil })
  }
}

extension Kind where Value == String {
  /// Accepts the name of one of the selected system's properties.
  static var property: Kind {
    Kind.declaredName("property", .unknownProperty) { $0.system.properties }
  }
  /// Accepts the name of one of the selected system's mutants, or `none`.
  static var mutant: Kind {
    Kind.declaredName("mutant", .unknownMutant) { $0.system.mutants.map(\.name) + ["none"] }
  }
}
