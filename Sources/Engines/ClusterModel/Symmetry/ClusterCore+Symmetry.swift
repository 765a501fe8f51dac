import Determinism
import Machine

// Verifies the declared symmetry. Each transition is repeated with two nodes swapped, and must give
// the swapped result. Pairing the results also defines how a swap maps states, messages and facts,
// so a system needs no code to rename nodes.
extension ClusterCore {
  /// A transition that must commute with every swap of interchangeable nodes.
  enum Transition {
    case step(Event, at: UInt32)
    case crash(UInt32)
    case observe(UInt32, to: UInt32)

    var key: Fingerprint128 {
      var writer = CanonicalWriter(capacity: 16)
      switch self {
      case .step(let event, let snapshot):
        // The receiver cannot distinguish a duplicate from a normal delivery.
        let kind: ActionTable.Kind = event.kind == .duplicate ? .deliver : event.kind
        writer.put(UInt8(kind.rawValue))
        writer.put(event.store)
        writer.encode(event.cost == .restart)
        writer.put(event.input)
        writer.put(snapshot)
      case .crash(let snapshot):
        writer.put(UInt8.max)
        writer.put(snapshot)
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
    case .step(var event, let snapshot):
      if event.input != .max {
        guard let pending = swap.inputs[event.input] else { return nil }
        event = Event(
          kind: event.kind, cost: event.cost, sender: senderOfInput(pending), input: pending,
          store: event.store)
      }
      return swap.snapshots[snapshot].map { .step(event, at: $0) }
    case .crash(let snapshot): return swap.snapshots[snapshot].map { .crash($0) }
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
    case (.step(let event, let snapshot), .step(let otherEvent, let otherSnapshot)):
      let ours = computeStepResults(of: event, at: snapshot)
      let theirs = computeStepResults(of: otherEvent, at: otherSnapshot)
      return ours.count == theirs.count
        && zip(ours.range, theirs.range).allSatisfy {
          recordSymmetricPair(results[$0], results[$1], by: swapIndex)
        }
    case (.crash(let snapshot), .crash(let other)):
      return recordSymmetricPair(
        snapshot: computeCrashedSnapshot(snapshot), computeCrashedSnapshot(other), by: swapIndex)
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
    guard original.overheard == other.overheard, original.edits.count == other.edits.count,
      original.sendCount == other.sendCount, (original.factBatch == 0) == (other.factBatch == 0)
    else { return false }
    let edits = zip(original.edits, other.edits).allSatisfy { original, other in
      switch (original, other) {
      case (.insert(let original), .insert(let other)), (.remove(let original), .remove(let other)):
        recordSymmetricPair(input: original, other, by: swapIndex)
      default: false
      }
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
    guard original.isMessage == image.isMessage, original.timerLabel == image.timerLabel,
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
      original.receivedForgeries == image.receivedForgeries,
      original.viewsLeft == image.viewsLeft,
      original.pendingWrites.map({ $0 == nil }) == image.pendingWrites.map({ $0 == nil }),
      (requests[original.nodeIndex] == nil) == (requests[image.nodeIndex] == nil),
      snapshotLetters[Int(snapshot)] == snapshotLetters[Int(other)]
    else { return false }
    return symmetry.swaps[swapIndex].snapshots.insertPair(snapshot, other)
  }

  private func recordSymmetricPair(facts original: UInt32, _ other: UInt32, by swapIndex: Int)
    -> Bool
  {
    monitors.letters[Int(original)] == monitors.letters[Int(other)]
      && symmetry.swaps[swapIndex].monitorStates.insertPair(original, other)
  }

  /// Records how each node swap maps the unstarted nodes and the adversary's messages.
  func recordInitialSymmetricPairs() {
    if symmetry.swaps.isEmpty { return }
    let localIDs = nodes.indices.map { internUnstartedState(at: $0) }
    let unstarted = localIDs.map { locals[Int($0)].snapshot }
    for swapIndex in symmetry.swaps.indices {
      var agrees =
        symmetry.swaps[swapIndex].factBatches.insertPair(0, 0)
        && symmetry.swaps[swapIndex].monitorStates.insertPair(0, 0)
      for input in inputs.values.indices {
        agrees = agrees && recordSymmetricPair(input: UInt32(input), UInt32(input), by: swapIndex)
      }
      for nodeIndex in nodes.indices {
        let other = symmetry.swaps[swapIndex].swappedIndex(nodeIndex)
        agrees =
          agrees
          && recordSymmetricPair(snapshot: unstarted[nodeIndex], unstarted[other], by: swapIndex)
      }
      if !agrees { return recordAsymmetry(symmetry.swaps[swapIndex]) }
    }
  }

  private func recordAsymmetry(_ swap: NodeSwap) {
    symmetry.asymmetry = (actionTable.nodeNames[swap.first], actionTable.nodeNames[swap.second])
  }

  // MARK: States

  var permutations: Permutations { symmetry.permutations }

  var asymmetry: (String, String)? { withLock { symmetry.asymmetry } }

  func permutedStates(of local: UInt32) -> [UInt32] {
    withLock {
      if let known = symmetry.images[UInt64(local)] { return known }
      let images = permutedStates(of: local) { local, swapIndex in
        let (swap, known) = (symmetry.swaps[swapIndex], locals[Int(local)])
        guard let snapshot = swap.snapshots[known.snapshot] else { return nil }
        var waiting: [UInt32] = []
        for input in inboxContents(known.inbox) {
          guard let image = swap.inputs[input] else { return nil }
          insert(image, into: &waiting)
        }
        let nodeIndex = snapshotSummaries[Int(snapshot)].nodeIndex
        return self.internLocalState(
          snapshot: snapshot, inbox: self.internInbox(waiting, at: nodeIndex))
      }
      symmetry.images.insert(UInt64(local), images)
      return images
    }
  }

  /// Returns the monitor state's ID under each node permutation.
  func permutedStates(ofMonitorState state: UInt32) -> [UInt32] {
    withLock { permutedStates(of: state) { symmetry.swaps[$1].monitorStates[$0] } }
  }

  /// - Returns: An empty array if the symmetry check failed.
  private func permutedStates(
    of id: UInt32, by swap: (UInt32, Int) -> UInt32?
  ) -> [UInt32] {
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
