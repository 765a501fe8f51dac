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
}
