import NocturneKit
import NocturneOutcomes

/// One attempt at a run, in one child.
struct RunAttempt {
  let conversation: Conversation
  let session: Session
  let result: Result<RunOutcome, RunError>

  /// Describes a kill or a timeout, which the machine may have caused; nil if there was none.
  var suspicion: String? {
    if let ending = conversation.failure?.suspicion {
      return "\(ending) (\(conversation.kindOfHang))"
    }
    return (session.firstPanic?.report.text).flatMap { LostProcesses.reportsKill($0) ? $0 : nil }
  }

  /// Says why a panic may show no bug; nil if it does show one.
  func excuse(for panic: String, _ scenario: Scenario) -> String? {
    // The honest code inside an attacker has perhaps met a forgery with its own signature.
    if session.hasOnlyByzantinePanics, scenario.makesUpMessages {
      return "a Byzantine node has panicked, so its attack is incomplete: \(panic)"
    }
    let details: [String] = conversation.failure?.details ?? []
    let shortages = details.flatMap {
      $0.split(separator: LinuxBinary.shortagePrefix, omittingEmptySubsequences: false).dropFirst()
    }
    if let thing = shortages.last, !session.binaryNodes.isEmpty {
      return LinuxBinary.shortagePrefix + thing.prefix { !$0.isNewline }
        + "; look at its 'ulimit -a'"
    }
    guard let node = session.busyWaitingNode else { return nil }
    if session.binaryNodes.contains(node) {
      let places = details.flatMap { $0.split(separator: LinuxBinary.busyLoopPrefix).dropFirst() }
      return BinaryWatch.busyLoop(of: scenario.name(of: node), in: places.last.map(String.init))
    }
    let place = NodeProcesses.placeOfBusyLoop(panic, details)
    return "\(scenario.name(of: node)) is in a busy loop\(place), "
      + "which may only wait for its paused task"
  }
}
