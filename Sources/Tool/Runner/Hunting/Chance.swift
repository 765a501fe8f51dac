/// How often a ``FaultGenerator`` takes one branch of a draw, in percent.
///
/// The benchmark cannot distinguish two chances that are closer than these steps.
enum Chance: Int {
  /// A case that no run must be denied for ever.
  case rare = 12
  case occasional = 25
  case frequent = 40
  /// Nothing favours either branch.
  case even = 50
  case likely = 65
  /// The branch for which the source exists.
  case dominant = 80
}
