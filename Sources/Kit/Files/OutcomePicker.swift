import NocturneMachine

/// The choices that make up one outcome. A run can draw any, and a search gets a limited number.
struct OutcomePicker {
  private let subject: String
  /// The factor by which further choices may multiply a search's outcomes.
  private var room: Int

  /// - Parameter subject: The outcomes' name in the result of a search that omits some.
  init(_ subject: String, limit: Int) {
    self.subject = subject
    room = limit
  }

  /// Returns a number in `0..<count`. It prefers both ends, which stand for "all" and "none".
  mutating func pick<S>(_ count: Int, _ context: inout Context<S>) -> Int {
    if count == 1 { return 0 }
    guard context.hasScriptedChoices else {
      let kind = context.choose(4)
      return kind < 2 ? kind * (count - 1) : context.choose(count)
    }
    var options =
      count <= min(room, 64) ? Array(0..<count) : [0, 1, count / 2, count - 2, count - 1]
    if options.count > room { options = [0, count - 1].suffix(room) }
    if options.count < count { recordSampling(context) }
    room /= options.count
    return options[context.choose(options.count)]
  }

  func recordSampling<S>(_ context: borrowing Context<S>) { context.recordSampling(of: subject) }
}
