extension SystemSchema {
  var defaultVariant: ProtocolVariantChoice.Variant {
    ProtocolVariantChoice.Variant(variants.first ?? "main")
  }

  /// Returns the named variant's own schema; this schema if the variant has none.
  func selectingVariant(_ name: String?) -> SystemSchema {
    guard let name, let index = otherVariants.firstIndex(where: { $0.variants.contains(name) })
    else { return self }
    var selected = otherVariants[index]
    var replaced = self
    replaced.otherVariants = []
    selected.otherVariants = [replaced] + otherVariants[..<index] + otherVariants[(index + 1)...]
    return selected
  }

  /// Returns the other variants that declare `name`. `code` is the diagnostic that refused it here.
  func otherVariants(declaring name: String, refusedWith code: ScenarioDiagnostic) -> [String] {
    otherVariants.filter { $0.names(checkedBy: code).contains(name) }.flatMap(\.variants)
  }

  private func names(checkedBy code: ScenarioDiagnostic) -> [String] {
    switch code {
    case .unknownParameter: parameters.map(\.name)
    case .unknownStore: stores.map(\.name)
    case .unknownTimer: timers
    case .unknownMessage: messages
    case .unknownOperation: operations.map(\.name)
    case .unknownBehaviour: behaviours.filter(\.isAvailable).map(\.name)
    case .unknownProperty: properties + specProperties
    case .unknownExpectation: properties + specProperties + allFigures.map(\.name)
    case .unknownMutant: mutants.map(\.name)
    default: []
    }
  }

  /// The system's name in diagnostics. It includes the variant if the system has several schemas.
  var title: String {
    (otherVariants.isEmpty ? "the system" : "the variant '\(defaultVariant.rawValue)' of")
      + " '\(name)'"
  }
}
