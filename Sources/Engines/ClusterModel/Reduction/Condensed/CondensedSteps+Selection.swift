import Determinism

// Selects the steps that a node can take, given its inbox.
extension CondensedSteps {
  /// Appends the IDs of a node's candidate steps to `chosen`.
  ///
  /// - Parameter subject: The proposal whose quorum is being delivered; nil to allow every step.
  mutating func pushCandidateSteps(from state: NodeState, of node: Int, quorumFor subject: UInt64?)
  {
    classifyInbox(at: state, of: node)
    selectDeliverableInputs(from: state, of: node, quorumFor: subject)
    for index in picked.indices {
      pushStepsToExplore(deliveryOrTimerSteps(picked[index].bit, state.local, of: node))
    }
    for id in forgedDeliverySteps(state.local, to: node).range
    where canDeliverForgery(id, state, subject) {
      chosen.append(UInt32(id))
    }
    if subject != nil { return }
    pushStepsToExplore(stepsWithoutInput(state.local, of: node))
    if !options.mayDrop { return }
    var messages = state.inbox & inputTables[node].messages - inputTables[node].copies
    while let bit = messages.popFirst() {
      pushStepsToExplore(messageLossSteps(of: bit, state.local, for: node))
    }
  }

  private mutating func pushStepsToExplore(_ steps: IndexRange) {
    for id in steps.range { chosen.append(UInt32(id)) }
  }

  /// Whether a forged message may be delivered next. A vote needs an attainable quorum. While a
  /// quorum is being collected, only its votes qualify.
  private func canDeliverForgery(_ id: Int, _ state: NodeState, _ counting: UInt64?) -> Bool {
    guard case .vote(let subject, _, let missing) = steps[id].relevance else {
      return counting == nil
    }
    if let counting, counting != subject { return false }
    var tally = classifications[Int(state.local)].firstTally
    while tally >= 0, tallies[tally].subject != subject { tally = tallies[tally].next }
    let waiting = tally < 0 ? 0 : (tallies[tally].votes & state.inbox).count
    return waiting + steps[id].forgeableVotes >= missing
  }

  /// Returns a node's first step that commutes with all others, and the resulting local state.
  mutating func nextCommutingStep(from state: NodeState, of node: Int) -> (
    id: Int, next: NodeState
  )? {
    selectDeliverableInputs(from: state, of: node, quorumFor: nil, eagerOnly: true)
    for index in picked.indices {
      let bit = picked[index].bit
      let moveIDs = deliveryOrTimerSteps(bit, state.local, of: node)
      if moveIDs.count == 0 || !steps[Int(moveIDs.first)].isEager {
        let (local, input) = (Int(state.local), InputSet(bit))
        classifications[local].notEager = classifications[local].notEager | input
      } else if let (next, isEager) = stateAfterStep(Int(moveIDs.first), state, of: node), isEager {
        return (Int(moveIDs.first), next)
      }
    }
    let id = commutingStepWithoutInput(state.local, of: node)
    if id >= 0, isStepWithinBudget(id), let (next, isEager) = stateAfterStep(id, state, of: node),
      isEager
    {
      return (id, next)
    }
    return nil
  }

  /// Whether a step's budget is not used up, and any message that it needs has been overheard.
  private func isStepWithinBudget(_ id: Int) -> Bool {
    let mask = steps[id].move.cost.mask
    return mask == 0 || budgets & mask != 0
  }

  /// Whether the cache already shows that the node has no step to take immediately.
  @inline(__always)
  func hasNoCommutingStep(_ state: NodeState) -> Bool {
    let local = Int(state.local)
    return local < classifications.count && classifications[local].eagerStep == -1
      && state.inbox.isSubset(of: classifications[local].notEager)
  }

  /// Returns the first commuting step that needs no inbox entry; -1 if there is none.
  private mutating func commutingStepWithoutInput(_ local: UInt32, of node: Int) -> Int {
    let known = classifications[Int(local)].eagerStep
    if known != -2 { return known }
    let own = stepsWithoutInput(local, of: node).range.first { steps[$0].isEager }
    let id = own ?? forgedVoteCompletingQuorum(local, of: node) ?? -1
    classifications[Int(local)].eagerStep = id
    return id
  }

  /// Returns a forged vote that can be delivered immediately, because forged votes alone complete
  /// its quorum. The sender must have no conflicting vote that would also complete a quorum.
  private mutating func forgedVoteCompletingQuorum(_ local: UInt32, of node: Int) -> Int? {
    if !options.hasAdversary { return nil }
    let votes = forgedDeliverySteps(local, to: node).range.filter { id in
      guard case .vote(_, _, let missing) = steps[id].relevance else { return false }
      return missing <= steps[id].forgeableVotes
    }
    return votes.first { id in
      steps[id].isEager
        && votes.allSatisfy { other in
          steps[other].group != steps[id].group
            || steps[other].relevance.subject == steps[id].relevance.subject
        }
    }
  }

  /// Fills `picked` with the inbox entries that the node can receive, in canonical order.
  ///
  /// Votes are picked only when a quorum is available, and then in sender order. The choice of
  /// voters is irrelevant, because the remaining votes become obsolete.
  private mutating func selectDeliverableInputs(
    from state: NodeState, of node: Int, quorumFor subject: UInt64?, eagerOnly: Bool = false
  ) {
    picked.removeAll(keepingCapacity: true)
    let id = Int(state.local)
    let open = eagerOnly ? state.inbox - classifications[id].notEager : state.inbox
    if subject == nil {
      var due = open & classifications[id].due
      while let bit = due.popFirst() { insertInCanonicalOrder(bit, of: node) }
    }
    if (open & classifications[id].votes).isEmpty { return }
    var next = classifications[id].firstTally
    while next >= 0 {
      let tally = next
      next = tallies[tally].next
      if let subject, tallies[tally].subject != subject { continue }
      let count = (tallies[tally].votes & state.inbox).count
      if count == 0 || count < tallies[tally].missing { continue }
      var kind = tallies[tally].firstGroup
      // Votes of different kinds compete for the quorum, so the search must branch on them.
      if eagerOnly, hasCompetingVotes(from: kind, state.inbox) { continue }
      while kind >= 0 {
        if let vote = firstInCanonicalOrder(of: voteGroups[kind].votes & state.inbox, for: node),
          open.contains(vote)
        {
          insertInCanonicalOrder(vote, of: node)
        }
        kind = voteGroups[kind].next
      }
    }
  }

  /// Whether the inbox has votes for one proposal that differ in more than their sender.
  private func hasCompetingVotes(from first: Int, _ waiting: InputSet) -> Bool {
    var (kind, count) = (first, 0)
    while kind >= 0, count < 2 {
      if !(voteGroups[kind].votes & waiting).isEmpty { count += 1 }
      kind = voteGroups[kind].next
    }
    return count > 1
  }

  /// Returns the input that comes first in the canonical order (see `InputTable.ranks`).
  private func firstInCanonicalOrder(of bits: InputSet, for node: Int) -> Int? {
    var bits = bits
    guard var first = bits.popFirst() else { return nil }
    while let other = bits.popFirst() {
      if inputTables[node].ranks[other] < inputTables[node].ranks[first] { first = other }
    }
    return first
  }

  private mutating func insertInCanonicalOrder(_ bit: Int, of node: Int) {
    let rank = inputTables[node].ranks[bit]
    var position = picked.count
    while position > 0, picked[position - 1].rank > rank { position -= 1 }
    picked.insert((rank, bit), at: position)
  }

  /// Returns the local state after a step, and whether the step can be taken immediately. Returns
  /// nil if the step has no effect.
  mutating func stateAfterStep(
    _ id: Int, _ state: NodeState, of node: Int
  ) -> (next: NodeState, isEager: Bool)? {
    var rest = state.inbox
    if steps[id].consumesInput { inputTables[node].removeCopyFromInbox(steps[id].bit, from: &rest) }
    var next = NodeState(
      local: steps[id].move.local,
      inbox: (rest - timerChanges[steps[id].timerChange].cancelled)
        | timerChanges[steps[id].timerChange].set)
    let kind = steps[id].move.kind
    if kind == .crash { next.inbox = rest & inputTables[node].messages }
    classifyInbox(at: next, of: node)
    let obsolete = classifications[Int(next.local)].obsolete
    // Discard timers that can no longer fire.
    next.inbox = next.inbox - (obsolete - inputTables[node].messages)
    if steps[id].relevance == .buffered, steps[id].move.isSilent, next.inbox == rest { return nil }
    // A step that cancels a timer does not commute with the firing of that timer.
    let isEager = steps[id].isEager && rest.isSubset(of: next.inbox)
    if isEager, options.isSetNetwork, kind == .deliver, !mayCrash(state.local) {
      // Only a node that crashes could need this message again.
      next.inbox = next.inbox - InputSet(steps[id].bit)
    }
    next.inbox = next.inbox - obsolete
    let isIdle =
      next.local == state.local && next.inbox == state.inbox
      && steps[id].sentMessages.count == 0 && steps[id].move.factBatch == 0
      && steps[id].move.cost.decrement == 0 && steps[id].move.overheard == 0
    return isIdle ? nil : (next, isEager)
  }

  private mutating func mayCrash(_ local: UInt32) -> Bool {
    if let known = classifications[Int(local)].mayCrash { return known }
    let mayCrash = core.mayCrash(local)
    classifications[Int(local)].mayCrash = mayCrash
    return mayCrash
  }
}
