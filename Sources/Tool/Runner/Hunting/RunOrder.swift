/// All that decides one run of a case.
struct RunOrder: Sendable {
  let recipe: HuntRecipe
  /// If false, the run ends with its duration, and checks only safety.
  var demandsProgress = true
  /// The index of its ``SmallWorld``; nil for the case itself.
  var world: Int?
  var seed: UInt64 = 0
  /// See ``FaultGenerator/turn``.
  var turn: UInt64 = 0
}
