extension FieldType where Value == ProtocolVariantChoice {
  /// Accepts one protocol variant, or a mapping from operators to variants.
  static var variant: FieldType {
    let name = ValueSyntax.scalar(noun: "the name of a variant", example: "published", pattern: nil)
    return FieldType(
      shape: .either([name, .map(key: "operators", value: name)]),
      read: { node, context in
        guard case .mapping(let entries) = node.content else {
          return readVariant(node, context).map { ProtocolVariantChoice(base: $0) }
        }
        let known = ["default"] + context.system.operators
        var choice = ProtocolVariantChoice(base: context.system.defaultVariant)
        for entry in entries {
          guard known.contains(entry.key) else {
            context.reportUnknownName(
              entry.key, entry.location, noun: "operator", known: known, code: .unknownOperator)
            continue
          }
          guard let value = context.resolveReference(entry.value),
            let variant = readVariant(value, context)
          else { continue }
          if entry.key == "default" {
            choice.base = variant
          } else {
            choice.operators.append(Named(entry.key, variant))
          }
        }
        return choice
      },
      write: { choice, context in
        if choice.operators.isEmpty { return .scalar(choice.base.rawValue) }
        let all = [Named("default", choice.base)] + choice.operators
        return context.asOneSetting(.mapping(all.map { ($0.name, .scalar($0.value.rawValue)) }))
      })
  }

  private static func readVariant(
    _ node: YAMLNode, _ context: ParseContext
  ) -> ProtocolVariantChoice.Variant? {
    let available = context.system.variants + context.system.otherVariants.flatMap(\.variants)
    if context.system.isUnknown { return context.system.defaultVariant }
    guard let name = FieldType<String>.readKeyword(node, context, words: available, noun: "variant")
    else { return nil }
    if !context.system.variants.contains(name) {
      context.report(
        .notYetExecutable, node.location,
        "the variant '\(name)' of '\(context.system.name)' cannot be executed yet",
        hint: "available: \(available.joined(separator: ", "))")
    }
    return ProtocolVariantChoice.Variant(name)
  }
}

extension FieldType where Value == UInt8 {
  /// Accepts one of the names that the system declares, and returns its index.
  static func label(
    _ noun: String, _ code: ScenarioDiagnostic,
    among names: @escaping @Sendable (SystemSchema) -> [String]
  ) -> FieldType {
    FieldType<String>.nameDeclaredBySystem(noun, code) { names($0.system) }.converted(
      to: { UInt8(names($1.system).firstIndex(of: $0) ?? 0) }, from: { names($1.system)[Int($0)] })
  }

  static var message: FieldType { label("message", .unknownMessage) { $0.messages } }
  static var timer: FieldType { label("timer", .unknownTimer) { $0.timers } }
}

extension FieldType where Value == String {
  /// Accepts the name of one of the selected system's properties.
  static var property: FieldType {
    nameDeclaredBySystem("property", .unknownProperty) {
      $0.system.properties + $0.system.specProperties
    }
  }
}
