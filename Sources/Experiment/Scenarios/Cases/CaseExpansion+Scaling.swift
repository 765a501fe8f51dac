import NocturneOutcomes

extension CaseExpansion.ExpandedCase {
  /// Returns the case's place on the curves of `scaling:`. Reports an error if no sweep matches.
  func scalingPosition(against field: String, _ context: ParseContext) -> ScalingPosition? {
    let location = (tree["scaling"]?["against"] ?? tree["scaling"] ?? tree).location
    guard let swept = swept.first(where: { $0.axis.key == field || $0.label == field }) else {
      return context.refuse(
        .conflictingFields, location, "'scaling' needs a sweep over '\(field.prefix(60))'",
        hint: swept.isEmpty
          ? "add 'sweep: {\(field.prefix(60)): [4, 16, 64]}', or remove 'scaling'"
          : "swept fields: " + swept.map(\.axis.key).joined(separator: ", "))
    }
    // The command line may run fewer sizes. The report then says that scaling is not checked.
    if swept.axis.values.count < ScalingCurve.minimumPoints,
      swept.axis.values.allSatisfy({ $0.location.text == 0 })
    {
      context.report(
        .outOfRange, swept.axis.location, "'\(swept.axis.key)' has too few values for 'scaling'",
        hint: "a fit needs at least \(ScalingCurve.minimumPoints)")
    }
    let sizes = QuantityKind.integerInRange(1...(1 << 53 - 1))
    guard let text = context.resolveReference(swept.value)?.text, let size = try? sizes.parse(text)
    else {
      return context.refuse(
        .badValue, swept.value.location, "'scaling' needs a positive count here",
        hint: "its axes are logarithmic; sweep over sizes such as [4, 16, 64]")
    }
    let others = name.split(separator: ",").filter { !$0.hasPrefix(swept.label + "=") }
    return ScalingPosition(curve: others.joined(separator: ","), size: UInt64(size))
  }
}
