import NocturneKit

extension LedgerConfiguration {
  /// The time after GST within which every request must complete; property L1t checks it.
  ///
  /// T = T_retry + Δ + Σ (2 T_req + T_vc + T_resend + 2Δ) + 6Δ + store + transfer.
  ///
  /// The sum covers the view at GST and f faulty primaries. Each timeout may have backed off before
  /// GST, and T_req and T_vc double again in each later view. Δ bounds the message delay. "store"
  /// is three log writes, one ledger write and the fan-out. "transfer" is two rounds of state
  /// transfer.
  ///
  /// The bound can be too short if a Byzantine backup disrupts views. A scenario may set its own.
  func progressBoundAfterGST(_ scenario: Scenario) -> Ticks {
    let delta = scenario.delta
    let timeouts = timing.consensus
    let gst = scenario.liveness?.after ?? scenario.duration
    /// The longest that a timeout can be after backing off until GST, and `count` more times.
    func maxTimeout(_ base: Ticks, upTo limit: Ticks, moreDoublings count: Int = 0) -> Ticks {
      max(base, min((base + gst) * (1 << UInt64(min(count, 30))), limit))
    }
    func maxWriteDelay(_ store: String) -> Ticks {
      let settings = scenario.stores.first { $0.name == store }?.value
      return Ticks(settings?.delay.sampler.quantile(at: .max) ?? 0)
    }
    let resend = maxTimeout(timeouts.resend, upTo: timeouts.resendLimit)
    let retryLimit = CongestionControl.retryLimit(timeouts.resendLimit, clients: clients)
    var bound = maxTimeout(timing.clientRetry, upTo: retryLimit) + delta
    for view in 0...faults {
      let request = maxTimeout(timeouts.request, upTo: timeouts.limit, moreDoublings: view)
      let viewChange = maxTimeout(timeouts.viewChange, upTo: timeouts.limit, moreDoublings: view)
      bound = bound + request * 2 + viewChange + resend + delta * 2
    }
    let ledger = maxWriteDelay("ledger")
    bound = bound + delta * 6 + maxWriteDelay("wal") * 3 + ledger + timing.fanOut
    return bound + resend * 2 + delta * 4 + ledger
  }
}
