import NocturneKit
import Outcomes

/// Finds out whether a stall is only bad luck, on links that lose messages at random for ever.
///
/// Such a link delivers in the end what a node resends for ever. But a node that backs off tries
/// only a few times, even in a long run.
struct RandomLossTest {
  /// The stalled run, without random loss after its first quarter.
  let scenario: Scenario
  private let stall: MonitorResult

  /// Returns nil if no link loses for ever, or if the stall is recent.
  init?(_ stall: MonitorResult?, in stalled: Scenario) {
    // The loss ends late, so that a node that gives up has done so by then.
    let time = Ticks(stalled.duration.microseconds / 4)
    guard let stall, stall.verdict == .presumablyViolated,
      stall.pendingSince ?? .max < time.microseconds,
      let scenario = try? stalled.withoutRandomLoss(from: time)?.validated()
    else { return nil }
    (self.scenario, self.stall) = (scenario, stall)
  }

  /// The reason why the stall is undecided; nil if this run of ``scenario`` has it too.
  func doubt(about name: String, after run: RunRecord?) -> String? {
    guard let run, run.ending.limit == nil,
      let property = run.properties.first(where: { $0.name == name }),
      run.hasMadeProgress(property) || property.result.hasMovedOn(from: stall)
    else { return nil }
    return "\(name) makes progress once the random loss ends, so all its retries may have been "
      + "lost; end the loss with 'gst', lower it, or bound the backoff"
  }
}
