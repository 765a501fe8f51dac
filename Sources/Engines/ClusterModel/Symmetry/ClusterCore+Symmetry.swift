import Determinism
import Faults
import Machine

// Verifies the declared symmetry. Each transition is repeated with two nodes swapped, and must give
// the swapped result. Pairing the results also defines how a swap maps states, messages and facts,
// so a system needs no code to rename nodes.
extension ClusterCore {
  /// A transition that must commute with every swap of interchangeable nodes.
  enum Transition {
    case step(Event, at: UInt32, tick: UInt32)
    case observe(UInt32, to: UInt32)

    var key: Fingerprint128 {
      var writer = CanonicalWriter(capacity: 16)
      switch self {
      case .step(let event, let snapshot, let tick):
        // The receiver cannot distinguish a duplicate from a normal delivery.
        let kind: ActionTable.Kind = event.kind == .duplicate ? .deliver : event.kind
        writer.put(kind.rawValue)
        writer.put(event.store)
        writer.encode(event.cost == .restart)
        writer.put(event.input)
        writer.put(snapshot)
        writer.put(tick)
      case .observe(let factBatch, let state):
        writer.put(UInt8.max - 1)
        writer.put(factBatch)
        writer.put(state)
      }
      return Fingerprint.hash128(writer.bytes)
    }
  }

  /// Repeats a transition under every node swap, and records the swapped results or an asymmetry.
  ///
  /// - Precondition: The swapped forms of the source state and the input are already recorded.
  func verifySymmetry(_ transition: Transition) {
    if symmetry.swaps.isEmpty || symmetry.asymmetry != nil { return }
    var waiting = [transition]
    while let transition = waiting.popLast() {
      if symmetry.verified.insert(transition.key, true) != nil { continue }
      for swapIndex in symmetry.swaps.indices {
        guard let other = swappedTransition(of: transition, by: swapIndex),
          recordSymmetricOutcomes(transition, other, by: swapIndex)
        else {
          return recordAsymmetry(symmetry.swaps[swapIndex])
        }
        waiting.append(other)
      }
    }
  }

  private func swappedTransition(of transition: Transition, by swapIndex: Int) -> Transition? {
    let swap = symmetry.swaps[swapIndex]
    switch transition {
    case .step(var event, let snapshot, let tick):
      if event.input != .max {
        guard let pending = swap.inputs[inputSummaries[Int(event.input)].identity] else {
          return nil
        }
        event = Event(
          kind: event.kind, cost: event.cost, sender: senderOfInput(pending), input: pending,
          store: event.store)
      }
      return swap.snapshots[snapshot].map { .step(event, at: $0, tick: tick) }
    case .observe(let factBatch, let state):
      guard let factBatch = swap.factBatches[factBatch] else { return nil }
      return swap.monitorStates[state].map { .observe(factBatch, to: $0) }
    }
  }

  /// Pairs the results of a transition and its swapped form. Returns false if they are asymmetric.
  private func recordSymmetricOutcomes(
    _ transition: Transition, _ image: Transition, by swapIndex: Int
  )
    -> Bool
  {
    switch (transition, image) {
    case (.step(let event, let snapshot, let tick), .step(let otherEvent, let otherSnapshot, _)):
      let ours = computeStepResults(of: event, at: snapshot, tick: tick)
      let theirs = computeStepResults(of: otherEvent, at: otherSnapshot, tick: tick)
      if record.isStopped { return true }
      return ours.count == theirs.count
        && zip(ours.range, theirs.range).allSatisfy {
          recordSymmetricPair(results[$0], results[$1], by: swapIndex)
        }
    case (.observe(let factBatch, let state), .observe(let otherBatch, let other)):
      return recordSymmetricPair(
        facts: monitors.stateAfterFactBatch(factBatch, in: state),
        monitors.stateAfterFactBatch(otherBatch, in: other), by: swapIndex)
    default: return false
    }
  }

  // MARK: Pairs

  private func recordSymmetricPair(_ original: StepResult, _ other: StepResult, by swapIndex: Int)
    -> Bool
  {
    let overheard = [original, other].map { environments.overheard[$0.overheard] }
    guard overheard[0].count == overheard[1].count, original.edits.count == other.edits.count,
      original.sendCount == other.sendCount, (original.factBatch == 0) == (other.factBatch == 0),
      zip(overheard[0], overheard[1]).allSatisfy({
        recordSymmetricPair(input: $0, $1, by: swapIndex)
      })
    else { return false }
    let edits = zip(original.edits, other.edits).allSatisfy { original, other in
      let isAlike =
        switch (original, other) {
        case (.send, .send), (.cancelTimer, .cancelTimer): true
        case (.setTimer(_, let delay), .setTimer(_, let otherDelay)): delay == otherDelay
        default: false
        }
      return isAlike && recordSymmetricPair(input: original.input, other.input, by: swapIndex)
    }
    // Sort by receiver, since the order of sends to different nodes is irrelevant.
    func sortedMessages(_ result: StepResult, _ nodeIndex: (Int) -> Int) -> [SentMessage] {
      let all = sentMessages[Int(result.firstSend)..<Int(result.firstSend + result.sendCount)]
      let swapped = all.map {
        SentMessage(receiver: UInt32(nodeIndex(Int($0.receiver))), input: $0.input)
      }
      return nodes.indices.flatMap { nodeIndex in swapped.filter { Int($0.receiver) == nodeIndex } }
    }
    let ours = sortedMessages(original, symmetry.swaps[swapIndex].swappedIndex)
    let sends = zip(ours, sortedMessages(other) { $0 }).allSatisfy { original, other in
      original.receiver == other.receiver
        && recordSymmetricPair(input: original.input, other.input, by: swapIndex)
    }
    return edits && sends
      && symmetry.swaps[swapIndex].factBatches.insertPair(original.factBatch, other.factBatch)
      && recordSymmetricPair(snapshot: original.snapshot, other.snapshot, by: swapIndex)
  }

  func recordSymmetricPair(input: UInt32, _ other: UInt32, by swapIndex: Int) -> Bool {
    let (original, image) = (inputSummaries[Int(input)], inputSummaries[Int(other)])
    guard original.isMessage == image.isMessage, original.label == image.label,
      bounds.views == nil || original.view == image.view,
      !original.isMessage
        || symmetry.swaps[swapIndex].swappedIndex(Int(original.sender)) == Int(image.sender)
    else { return false }
    return symmetry.swaps[swapIndex].inputs.insertPair(input, other)
  }

  func recordSymmetricPair(snapshot: UInt32, _ other: UInt32, by swapIndex: Int) -> Bool {
    let (original, image) = (snapshotSummaries[Int(snapshot)], snapshotSummaries[Int(other)])
    guard symmetry.swaps[swapIndex].swappedIndex(original.nodeIndex) == image.nodeIndex,
      original.isUp == image.isUp,
      original.mayCrash == image.mayCrash, original.timerBudgets == image.timerBudgets,
      original.receivedForgeries.map(\.group) == image.receivedForgeries.map(\.group),
      original.isInLastView == image.isInLastView,
      original.pendingWrites.map({ $0 == nil }) == image.pendingWrites.map({ $0 == nil }),
      original.hasRequest == image.hasRequest,
      snapshotLetters[Int(snapshot)] == snapshotLetters[Int(other)]
    else { return false }
    return symmetry.swaps[swapIndex].snapshots.insertPair(snapshot, other)
  }

  private func recordSymmetricPair(facts original: UInt32, _ other: UInt32, by swapIndex: Int)
    -> Bool
  {
    monitors.summaries[Int(original)].violations == monitors.summaries[Int(other)].violations
      && symmetry.swaps[swapIndex].monitorStates.insertPair(original, other)
  }

  /// Records how each node swap maps the unstarted nodes.
  func recordInitialSymmetricPairs() {
    if symmetry.swaps.isEmpty { return }
    let localIDs = nodes.indices.map { internUnstartedState(at: $0) }
    let unstarted = localIDs.map { locals[Int($0)].snapshot }
    for swapIndex in symmetry.swaps.indices {
      var agrees =
        symmetry.swaps[swapIndex].factBatches.insertPair(0, 0)
        && symmetry.swaps[swapIndex].monitorStates.insertPair(0, 0)
      for nodeIndex in nodes.indices {
        let other = symmetry.swaps[swapIndex].swappedIndex(nodeIndex)
        agrees =
          agrees
          && recordSymmetricPair(snapshot: unstarted[nodeIndex], unstarted[other], by: swapIndex)
      }
      if !agrees { return recordAsymmetry(symmetry.swaps[swapIndex]) }
    }
  }

  /// Verifies that the adversary can forge the swapped messages from the swapped knowledge.
  ///
  /// A relayed message swaps like the original. Any other forgery must not depend on the swap.
  @_semantics("optimize.sil.specialize.generic.never")
  func verifySymmetry(ofEnvironment id: UInt32) {
    for index in symmetry.swaps.indices where symmetry.asymmetry == nil {
      guard let image = swappedEnvironment(id, by: index) else {
        return recordAsymmetry(symmetry.swaps[index])
      }
      for input in environments.states[id].knowledge {
        guard case .message(_, let message) = inputs[input],
          case .message(_, let swapped)? = symmetry.swaps[index].inputs[input].map({ inputs[$0] })
        else { continue }
        for sender in bounds.adversary.nodes {
          let pair = [message, swapped].map { intern(.message(from: sender.index, $0)) }
          _ = symmetry.swaps[index].inputs.insertPair(pair[0], pair[1])
        }
      }
      let images = environments.conditions(of: id).forgeries.compactMap { input in
        _ = symmetry.swaps[index].inputs.insertPair(input, input)
        return symmetry.swaps[index].inputs[input]
      }
      if !record.isStopped,
        images.sorted(by: precedes) != environments.conditions(of: image).forgeries
      {
        recordAsymmetry(symmetry.swaps[index])
      }
    }
  }

  private func swappedEnvironment(_ id: UInt32, by swapIndex: Int) -> UInt32? {
    var environment = environments.states[id]
    let images = environment.knowledge.compactMap { symmetry.swaps[swapIndex].inputs[$0] }
    guard images.count == environment.knowledge.count else { return nil }
    environment.knowledge = images
    return internEnvironment(environment)
  }

  private func recordAsymmetry(_ swap: NodeSwap) {
    symmetry.asymmetry = (actionTable.nodeNames[swap.first], actionTable.nodeNames[swap.second])
  }

  // MARK: States

  var permutations: Permutations { symmetry.permutations }

  var asymmetry: (String, String)? { withLock { symmetry.asymmetry } }

  func permutedStates(of id: UInt32, _ part: StatePart) -> [UInt32] {
    withLock {
      switch part {
      case .monitor: return permutedStates(of: id) { symmetry.swaps[$1].monitorStates[$0] }
      case .environment: return permutedStates(of: id, by: swappedEnvironment)
      case .local:
        if let known = symmetry.images[UInt64(id)] { return known }
        let images = permutedStates(of: id, by: swappedLocalState)
        symmetry.images.insert(UInt64(id), images)
        return images
      }
    }
  }

  private func swappedLocalState(_ local: UInt32, by swapIndex: Int) -> UInt32? {
    guard let snapshot = symmetry.swaps[swapIndex].snapshots[locals[Int(local)].snapshot] else {
      return nil
    }
    var waiting: [UInt32] = []
    for input in inbox(of: local) {
      let summary = inputSummaries[Int(input)]
      guard let image = symmetry.swaps[swapIndex].inputs[summary.identity] else { return nil }
      insert(summary.due == 0 ? image : timerInput(image, due: summary.due), into: &waiting)
    }
    let nodeIndex = snapshotSummaries[Int(snapshot)].nodeIndex
    return internLocalState(snapshot: snapshot, inbox: internInbox(waiting, at: nodeIndex))
  }

  /// - Returns: An empty array if the symmetry check failed.
  private func permutedStates(
    of id: UInt32, by swap: (UInt32, Int) -> UInt32?
  ) -> [UInt32] {
    if symmetry.asymmetry != nil { return [] }
    var images = [id]
    for permutation in symmetry.permutations.all.dropFirst() {
      guard let image = swap(images[permutation.parent], permutation.swap) else {
        return []
      }
      images.append(image)
    }
    return images
  }

  /// Returns the monitor state after observing a batch of facts.
  func observeFacts(_ factBatch: UInt32, in state: UInt32) -> UInt32 {
    withLock {
      if let after = stepMonitor?.state(after: factBatch, in: state) { return after }
      verifySymmetry(.observe(factBatch, to: state))
      return monitors.stateAfterFactBatch(factBatch, in: state)
    }
  }
}
