import NocturneMachine
import Synchronization
import NocturneTemporalLogic

/// A property that logs all facts and is never violated.
final class FactLog: Sendable {
  struct Entry: Equatable {
    var fact: ToyFact
    var change: FactChange
    var step: UInt64
    var microseconds: UInt64
    var node: UInt16
  }

  private let kept = Mutex<[Entry]>([])

  var entries: [Entry] { kept.withLock { $0 } }

  var property: Property<ToyFact> {
    Property("FactLog", "Logs all that it observes.") { LoggingMonitor(log: self) }
  }

  private struct LoggingMonitor: Monitor {
    let log: FactLog

    mutating func observe(_ fact: ToyFact, _ change: FactChange, at moment: RunPosition)
      -> Violation?
    {
      log.kept.withLock {
        $0.append(
          Entry(
            fact: fact, change: change, step: moment.step, microseconds: moment.microseconds,
            node: moment.node))
      }
      return nil
    }

    func finalResult(end moment: RunPosition) -> MonitorResult { MonitorResult(.holds) }
  }
}
