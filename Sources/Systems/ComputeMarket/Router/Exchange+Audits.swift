import NocturneKit

// Random re-execution. Two other workers repeat a task, and two equal results decide. A signed
// result that differs from them is the proof for a slashing.
extension Exchange {
  func isAudited(_ task: TaskID, epoch: UInt16) -> Bool {
    if rules.isPublished(.attestation) { return false }
    let draw = mix64(mix64(registry.secret ^ task) &+ UInt64(epoch))
    return draw % UInt64(Probability.certainty) < rules.auditPartsPerBillion
  }

  /// Decides the audit if it can. Otherwise it leases the task to more auditors.
  mutating func continueAudit(_ lane: Int, _ context: inout Context<Market>) {
    guard case .audited(let end) = tasks[lane].stage, let holder = tasks[lane].holder else {
      return
    }
    let panel = tasks[lane].runs[holder...].filter { !$0.isRevoked }
    let values = panel.compactMap { $0.value }
    let majority = values.first { value in values.count { $0 == value } >= 2 }
    if now >= end || majority != nil && values.count == panel.count {
      return decideAudit(lane, holder: holder, panel, majority: majority, &context)
    }
    // Three different results need a fourth, and so on.
    let wanted = majority == nil ? max(3, values.count + 1) : panel.count
    var members = panel.map { $0.worker }
    while members.count < wanted,
      let index = chooseWorker(for: lane, where: { !members.contains($0) })
    {
      grant(lane, to: index, .audit, &context)
      members.append(rules.roles.worker(index))
    }
    setDeadline(of: lane, to: members.count < wanted ? min(end, now + rules.reroute) : end)
  }

  private mutating func decideAudit(
    _ lane: Int, holder: Int, _ panel: [TaskRecord.Run], majority: UInt64?,
    _ context: inout Context<Market>
  ) {
    revokeRuns(of: lane) { _ in true }
    guard let majority else { return endLease(lane, &context) }
    for run in panel where run.value != nil && run.value != majority { slash(run.worker, &context) }
    guard tasks[lane].runs[holder].value == majority else { return endLease(lane, &context) }
    settle(holder, of: lane, &context)
  }

  private mutating func slash(_ worker: NodeID, _ context: inout Context<Market>) {
    let stake = ledger[.stake(worker)]
    if stake == rules.stake { context.increment(.workersCaught) }
    context.increment(.slashes)
    move(min(stake, rules.penalty), from: .stake(worker), to: .burnt, &context)
    updateCandidates(rules.roles.index(ofWorker: worker))
  }
}
