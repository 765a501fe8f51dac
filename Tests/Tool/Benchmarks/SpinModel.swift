/// PROMELA versions of two compiled models, with the same state spaces.
///
/// - Source: Holzmann, *The SPIN model checker* (2003).
enum SpinModel {
  /// Two-phase commit as one process. Each step asserts `Consistent`.
  static func twoPhaseCommit(managers: Int) -> String {
    func anyManagerIn(_ state: Int) -> String {
      (0..<managers).map { "manager[\($0)] == \(state)" }.joined(separator: " || ")
    }
    func atomicStep(_ text: String) -> String { "  :: d_step { \(text); CONSISTENT }" }
    var lines = [
      "byte manager[\(managers)]; byte coordinator; short prepared, sent; bit commit, abort;",
      "#define CONSISTENT assert(!((\(anyManagerIn(2))) && (\(anyManagerIn(3)))))",
      "active proctype protocol() {", "  do",
      atomicStep(
        "coordinator == 0 && prepared == \(1 << managers - 1) -> coordinator = 1; commit = 1"),
      atomicStep("coordinator == 0 -> coordinator = 2; abort = 1"),
    ]
    for manager in 0..<managers {
      let bit = 1 << manager
      lines += [
        atomicStep("coordinator == 0 && (sent & \(bit)) != 0 -> prepared = prepared | \(bit)"),
        atomicStep("manager[\(manager)] == 0 -> manager[\(manager)] = 1; sent = sent | \(bit)"),
        atomicStep("manager[\(manager)] == 0 -> manager[\(manager)] = 3"),
        atomicStep("commit -> manager[\(manager)] = 2"),
        atomicStep("abort -> manager[\(manager)] = 3"),
      ]
    }
    return (lines + ["  od", "}"]).joined(separator: "\n") + "\n"
  }

  /// Dining philosophers, with the property that some philosopher eats infinitely often.
  static func philosophers(count: Int) -> String {
    let eating = (0..<count).map { "at[\($0)] == 2" }.joined(separator: " || ")
    var lines = ["byte at[\(count)]; bit fork[\(count)];", "#define EATING (\(eating))"]
    for index in 0..<count {
      let isLast = index == count - 1
      let (first, second) = isLast ? (0, index) : (index, index + 1)
      lines += [
        "active proctype philosopher\(index)() {", "  do",
        "  :: d_step { at[\(index)] == 0 && !fork[\(first)] -> fork[\(first)] = 1; at[\(index)] = 1 }",
        "  :: d_step { at[\(index)] == 1 && !fork[\(second)] -> fork[\(second)] = 1; at[\(index)] = 2 }",
        "  :: d_step { at[\(index)] == 2 -> fork[\(first)] = 0; fork[\(second)] = 0; at[\(index)] = 0 }",
        "  od", "}",
      ]
    }
    return (lines + ["ltl live { [] <> EATING }"]).joined(separator: "\n") + "\n"
  }
}
