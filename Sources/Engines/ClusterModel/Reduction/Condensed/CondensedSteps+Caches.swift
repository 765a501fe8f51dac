import Determinism

// Caches the steps of each node snapshot, and the classification of its inputs.
extension CondensedSteps {
  /// The classification of inputs for one node snapshot. It grows as new inputs appear.
  struct InputClassification: Sendable {
    /// The inputs that the node ignores, or that do not commute with other steps.
    var notEager = InputSet()
    /// The first commuting step without an inbox entry, such as a restart; -1 if none, -2 if
    /// unknown.
    var eagerStep = -2
    var classified = InputSet()
    /// The inputs that can be discarded.
    var obsolete = InputSet()
    /// The deliverable inputs, except votes.
    var due = InputSet()
    var votes = InputSet()
    /// The head of this snapshot's linked list in `tallies`; -1 if the list is empty.
    var firstTally = -1
    var mayCrash: Bool?
  }

  /// The votes for one proposal (`subject`) that a node can receive.
  struct VoteTally: Sendable {
    let subject: UInt64
    /// The number of votes still needed for a quorum, after counting those the adversary can forge.
    let missing: Int
    var votes = InputSet()
    /// The head of this tally's linked list in `voteGroups`; -1 if the list is empty.
    var firstGroup = -1
    /// The index of the snapshot's next tally; -1 at the end.
    let next: Int
  }

  /// Votes that differ only in their sender.
  struct VoteGroup: Sendable {
    let kind: UInt64
    var votes: InputSet
    /// The index of the tally's next group; -1 at the end.
    let next: Int
  }

  /// A cached node step. It does not depend on the rest of the inbox.
  struct Step: Sendable {
    let move: Move
    let isEager: Bool
    /// The index of the step's input in the node's `InputTable`; -1 if it needs no inbox entry.
    let bit: Int
    /// Whether the step removes its input from the inbox.
    let consumesInput: Bool
    let needsByzantineMessage: Bool
    let relevance: InputRelevance
    /// For a forged vote, how many votes for the same proposal the adversary can forge.
    let forgeableVotes: Int
    /// For a forged vote, the ID that it shares with the sender's conflicting votes.
    let group: Int
    /// An index into `timerChanges`.
    let timerChange: Int
    /// The sent messages, as a range of `deliveries`.
    let sentMessages: IndexRange
  }

  /// The timers that a step cancels, and the timers that it then sets.
  struct TimerChange: Equatable, Sendable {
    var cancelled = InputSet()
    var set = InputSet()
  }

  /// A sent message: the receiver, and the message's index in the receiver's `InputTable`.
  struct Delivery: Sendable {
    let node: Int
    let bit: Int
  }

  /// Classifies the inbox entries that are new to this snapshot.
  @inline(__always)
  mutating func classifyInbox(at state: NodeState, of node: Int) {
    let id = Int(state.local)
    if id < classifications.count, state.inbox.isSubset(of: classifications[id].classified) {
      return
    }
    classifyNewInputs(state, node)
  }

  @inline(never)
  private mutating func classifyNewInputs(_ state: NodeState, _ node: Int) {
    let id = Int(state.local)
    while classifications.count <= id { classifications.append(InputClassification()) }
    var classification = classifications[id]
    var unclassified = state.inbox - classification.classified
    classification.classified = classification.classified | unclassified
    while let bit = unclassified.popFirst() {
      let input = InputSet(bit)
      var relevance = core.relevance(inputTables[node].inputs[bit], state.local)
      // Among identical messages, only the first copy is deliverable.
      if inputTables[node].copies.contains(bit), relevance != .obsolete { relevance = .ignored }
      if relevance == .obsolete {
        classification.obsolete = classification.obsolete | input
        continue
      }
      if relevance == .ignored || core.isOrderSensitive(inputTables[node].inputs[bit], state.local)
      {
        classification.notEager = classification.notEager | input
      }
      switch relevance {
      case .obsolete, .ignored: break
      case .actionable, .buffered: classification.due = classification.due | input
      case .vote(let subject, let kind, let missing):
        classification.votes = classification.votes | input
        addVoteToTally(input, subject, kind, missing, to: &classification, state.local, of: node)
      }
    }
    classifications[id] = classification
  }

  private mutating func addVoteToTally(
    _ vote: InputSet, _ subject: UInt64, _ kind: UInt64, _ missing: Int,
    to classification: inout InputClassification, _ local: UInt32, of node: Int
  ) {
    var tally = classification.firstTally
    while tally >= 0, tallies[tally].subject != subject { tally = tallies[tally].next }
    if tally < 0 {
      let forgeries =
        options.hasAdversary ? forgedDeliverySteps(local, to: node) : IndexRange(first: 0, count: 0)
      let missing =
        missing
        - (forgeries.range.first { steps[$0].relevance.subject == subject }.map {
          steps[$0].forgeableVotes
        } ?? 0)
      tally = tallies.count
      tallies.append(VoteTally(subject: subject, missing: missing, next: classification.firstTally))
      classification.firstTally = tally
    }
    tallies[tally].votes = tallies[tally].votes | vote
    var group = tallies[tally].firstGroup
    while group >= 0, voteGroups[group].kind != kind { group = voteGroups[group].next }
    if group >= 0 {
      voteGroups[group].votes = voteGroups[group].votes | vote
    } else {
      voteGroups.append(VoteGroup(kind: kind, votes: vote, next: tallies[tally].firstGroup))
      tallies[tally].firstGroup = voteGroups.count - 1
    }
  }

  /// Returns the steps that deliver a message or fire a timer.
  mutating func deliveryOrTimerSteps(_ bit: Int, _ local: UInt32, of node: Int) -> IndexRange {
    let key = Self.cacheKey(.input, local, bit)
    if let known = stepCache[key] { return known }
    return cacheSteps(core.inputMoves(inputTables[node].inputs[bit], local), as: key, of: node, bit)
  }

  mutating func messageLossSteps(of bit: Int, _ local: UInt32, for node: Int) -> IndexRange {
    let key = Self.cacheKey(.drop, local, bit)
    if let known = stepCache[key] { return known }
    return cacheSteps(
      core.messageLossMoves(inputTables[node].inputs[bit], local), as: key, of: node, bit)
  }

  /// Returns the steps that need no inbox entry: storage events, requests, crashes and restarts.
  mutating func stepsWithoutInput(_ local: UInt32, of node: Int) -> IndexRange {
    let key = Self.cacheKey(.local, local)
    return stepCache[key] ?? cacheSteps(core.localMoves(local), as: key, of: node)
  }

  mutating func forgedDeliverySteps(_ local: UInt32, to node: Int) -> IndexRange {
    let key = Self.cacheKey(.forgery, local)
    return stepCache[key] ?? cacheSteps(core.forgeryMoves(local), as: key, of: node)
  }

  private enum StepCategory: UInt64 { case input, drop, local, forgery }

  private static func cacheKey(_ event: StepCategory, _ local: UInt32, _ bit: Int = 0) -> UInt64 {
    UInt64(local) << 16 | event.rawValue << 14 | UInt64(bit)
  }

  private mutating func cacheSteps(
    _ moves: [SnapshotMove], as key: UInt64, of node: Int, _ bit: Int = -1
  ) -> IndexRange {
    let first = steps.count
    for snapshotMove in moves {
      let move = snapshotMove.move
      var sentMessages = snapshotMove.sentMessages
      var change = TimerChange()
      for edit in snapshotMove.edits {
        switch edit {
        case .insert(let input):
          let bit = self.internInput(of: input, for: node)
          if inputTables[node].messages.contains(bit) {
            sentMessages.append(SentMessage(receiver: UInt32(node), input: input))
          } else {
            change.set = change.set | InputSet(bit)
          }
        case .remove(let input):
          let bit = InputSet(self.internInput(of: input, for: node))
          (change.cancelled, change.set) = (change.cancelled | bit, change.set - bit)
        }
      }
      let begin = deliveries.count
      for sentMessage in sentMessages {
        let receiver = Int(sentMessage.receiver)
        deliveries.append(
          Delivery(node: receiver, bit: self.internInput(of: sentMessage.input, for: receiver)))
      }
      steps.append(
        Step(
          move: move, isEager: snapshotMove.isEager, bit: bit,
          consumesInput: bit >= 0 && !snapshotMove.staysInInbox && move.kind != .duplicate
            && (!options.isSetNetwork || move.kind == .timer),
          needsByzantineMessage: snapshotMove.needsByzantineMessage,
          relevance: snapshotMove.relevance, forgeableVotes: snapshotMove.forgeableVotes,
          group: snapshotMove.group, timerChange: intern(change),
          sentMessages: IndexRange(first: UInt32(begin), count: UInt32(deliveries.count - begin))))
    }
    let moveIDs = IndexRange(first: UInt32(first), count: UInt32(steps.count - first))
    stepCache.insert(key, moveIDs)
    return moveIDs
  }

  private mutating func intern(_ change: TimerChange) -> Int {
    if let known = timerChanges.firstIndex(of: change) { return known }
    timerChanges.append(change)
    return timerChanges.count - 1
  }

  /// Returns an input's index in the node's `InputTable`, and adds the input if it is new.
  mutating func internInput(of input: UInt32, for node: Int) -> Int {
    inputTables[node].internInput(of: input) { core.inputTraits(input) }
  }
}
