import ModelChecking
import Registration

/// Options of a check that are about something else than what is checked, or about another way to do it.
enum CheckOptions {
  /// - Throws: The first option that would say nothing.
  static func refuseIdle(_ arguments: ParsedArguments, isModel: Bool) throws(CheckRefusal) {
    let walks = arguments.text(.search) == ModelRequest.Search.random.rawValue
    let isSaved = arguments.has(.checkpoint) || arguments.has(.resume)
    let isShown = arguments.has(.graph) || arguments.has(.explore)
    let idle: [(option: Option, isIdle: Bool, why: String)] = [
      (.set, isModel, "a model has no fields; use '--bounds' or '--variant'"),
      (.case, isModel, "a model has no cases; use '--variant'"),
      (.search, isShown, "nothing is searched with '--graph' or '--explore'"),
      (.reduce, isShown, "no state is left out with '--graph' or '--explore'"),
      (.seed, !walks, "only '--search random' draws anything"),
      (.walks, !walks, "only '--search random' walks"),
      (.steps, !walks, "only '--search random' walks"),
      (.checkpointEvery, !isSaved, "nothing is saved without '--checkpoint' or '--resume'"),
    ]
    for (option, isIdle, why) in idle where isIdle && arguments.has(option) {
      throw CheckRefusal(
        .usage, ["check"] + arguments.operands + ["--\(option.name)"], at: 2, OptionFinding.idle,
        "'--\(option.name)' has no effect here: \(why)", hint: "leave it out")
    }
  }
}
