import NocturneHost
import NocturneOutcomes
import Synchronization

/// Distinguishes a process that the machine has killed or frozen from one that fails by itself.
///
/// Only the second kind fails again in a new process.
enum LostProcesses {
  private static let counter = Atomic(0)
  /// The hangs that have repeated. Another test of them would take a whole timeout.
  private static let confirmed = Mutex<Set<String>>([])
  /// If so many attempts in a row end in different ways, the last one counts.
  private static let maxAttempts = 4

  /// The number of processes that were replaced in this command.
  static var count: Int { counter.load(ordering: .relaxed) }

  static func countOne() { counter.add(1, ordering: .relaxed) }

  /// Whether the text reports SIGINT, SIGKILL or SIGTERM, with which a machine ends a process.
  static func reportsKill(_ text: String) -> Bool {
    text.contains(/killed by signal (2|9|15)(?!\d)/)
  }

  /// Repeats some work while the machine may have spoiled it, and returns the last attempt.
  ///
  /// - Parameters:
  ///   - attempt: Does the work. Its argument is true if it must take new processes.
  ///   - suspicion: Describes a kill or a timeout in an attempt; nil if there was none.
  static func repeating<Value>(_ attempt: (Bool) -> Value, suspicion: (Value) -> String?) -> Value {
    var value = attempt(false)
    for _ in 1..<maxAttempts {
      guard let ending = suspicion(value), !Interrupt.isRequested,
        !confirmed.withLock({ $0.contains(ending) })
      else { break }
      value = attempt(true)
      if suspicion(value) == ending {
        if !reportsKill(ending) { confirmed.withLock { _ = $0.insert(ending) } }
        break
      }
      countOne()
    }
    return value
  }

  /// The same for work that throws.
  static func repeating<Value>(_ attempt: (Bool) throws(ChildFailure) -> Value) throws(ChildFailure)
    -> Value
  {
    try repeating { isRepeat in
      Result { () throws(ChildFailure) in try attempt(isRepeat) }
    } suspicion: { result in
      if case .failure(let failure) = result { failure.suspicion } else { nil }
    }.get()
  }
}

extension ChildFailure {
  /// Describes a timeout or a kill, which the machine may have caused; nil for another failure.
  var suspicion: String? {
    if kind == .timedOut {
      return "a timeout" + (summary.hasSuffix("hello") ? " at the start" : "")
    }
    // A node's own process says so in a reply, which a second process then contradicts.
    let evidence = kind == .nondeterministic ? details : [summary]
    return evidence.first(where: LostProcesses.reportsKill)
  }
}
