/// All that decides one run of a case.
struct RunOrder: Sendable {
  let recipe: HuntRecipe
  /// The index of its ``SmallWorld``; nil for the case itself.
  var world: Int?
  var seed: UInt64 = 0
  /// See ``FaultGenerator/turn``.
  var turn: UInt64 = 0
}
