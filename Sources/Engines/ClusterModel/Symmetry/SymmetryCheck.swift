import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// Verifies the declared symmetry. Each transition is repeated with two nodes swapped, and must
/// give the swapped result. Pairing the results also defines how a swap maps states, messages and
/// facts, so a system needs no code to rename nodes.
final class SymmetryCheck: StepTableUser {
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

  let permutations: Permutations
  let steps: StepTable
  let typed: TypedCode
  let environments: Environments
  var swaps: [NodeSwap]
  /// Two nodes that were declared interchangeable but behave differently.
  private(set) var asymmetry: (String, String)?
  /// Each local state's ID under every node permutation.
  private(set) var localImages = LookupTable<UInt64, [UInt32]>()
  /// The keys of the transitions already checked.
  private var verified = LookupTable<Fingerprint128, Bool>()

  init(_ steps: StepTable, _ typed: TypedCode, _ permutations: Permutations) {
    self.steps = steps
    self.typed = typed
    self.permutations = permutations
    swaps = permutations.swaps
    environments = Environments(steps, typed.values)
    recordInitialSymmetricPairs()
    _ = intern(Environment())
  }

  // A search takes its steps, monitor states and environments from here, so none is unchecked.

  func results(of event: Event, at snapshot: UInt32, tick: UInt32) -> IndexRange {
    verifySymmetry(.step(event, at: snapshot, tick: tick))
    return steps.run(event, at: snapshot, tick: tick, typed)
  }

  func observeFacts(_ factBatch: UInt32, in state: UInt32) -> UInt32 {
    verifySymmetry(.observe(factBatch, to: state))
    return typed.observeFacts(factBatch, state)
  }

  func intern(_ environment: Environment) -> UInt32 {
    let (id, isNew) = environments.intern(environment)
    if isNew { verifySymmetry(ofEnvironment: id) }
    return id
  }

  /// Repeats a transition under every node swap, and records the swapped results or an asymmetry.
  ///
  /// - Precondition: The swapped forms of the source state and the input are already recorded.
  private func verifySymmetry(_ transition: Transition) {
    if swaps.isEmpty || asymmetry != nil { return }
    var waiting = [transition]
    while let transition = waiting.popLast() {
      if verified.insert(transition.key, true) != nil { continue }
      for swapIndex in swaps.indices {
        guard let other = swappedTransition(of: transition, by: swapIndex),
          recordSymmetricOutcomes(transition, other, by: swapIndex)
        else {
          return recordAsymmetry(swaps[swapIndex])
        }
        waiting.append(other)
      }
    }
  }

  private func swappedTransition(of transition: Transition, by swapIndex: Int) -> Transition? {
    let swap = swaps[swapIndex]
    switch transition {
    case .step(var event, let snapshot, let tick):
      if event.input != .max {
        guard let pending = swap.inputs[inputs[event.input].identity] else {
          return nil
        }
        event = Event(
          kind: event.kind, cost: event.cost, sender: inputs[pending].sender, input: pending,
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
  ) -> Bool {
    switch (transition, image) {
    case (.step(let event, let snapshot, let tick), .step(let otherEvent, let otherSnapshot, _)):
      let ours = steps.run(event, at: snapshot, tick: tick, typed)
      let theirs = steps.run(otherEvent, at: otherSnapshot, tick: tick, typed)
      if meter.isStopped { return true }
      return ours.count == theirs.count
        && zip(ours.range, theirs.range).allSatisfy {
          recordSymmetricPair(steps.results[$0], steps.results[$1], by: swapIndex)
        }
    case (.observe(let factBatch, let state), .observe(let otherBatch, let other)):
      return recordSymmetricPair(
        facts: typed.observeFacts(factBatch, state),
        typed.observeFacts(otherBatch, other), by: swapIndex)
    default: return false
    }
  }

  // MARK: Pairs

  private func recordSymmetricPair(_ original: StepResult, _ other: StepResult, by swapIndex: Int)
    -> Bool
  {
    let overheard = [original, other].map { steps.overheard[$0.overheard] }
    guard overheard[0].count == overheard[1].count, original.edits.count == other.edits.count,
      original.takesTime == other.takesTime,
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
      let all = steps.sentMessages[
        Int(result.firstSend)..<Int(result.firstSend + result.sendCount)]
      let swapped = all.map {
        SentMessage(receiver: UInt32(nodeIndex(Int($0.receiver))), input: $0.input)
      }
      return rules.nodeIndices.flatMap { nodeIndex in
        swapped.filter { Int($0.receiver) == nodeIndex }
      }
    }
    let ours = sortedMessages(original, swaps[swapIndex].swappedIndex)
    let sends = zip(ours, sortedMessages(other) { $0 }).allSatisfy { original, other in
      original.receiver == other.receiver
        && recordSymmetricPair(input: original.input, other.input, by: swapIndex)
    }
    return edits && sends
      && swaps[swapIndex].factBatches.insertPair(original.factBatch, other.factBatch)
      && recordSymmetricPair(snapshot: original.snapshot, other.snapshot, by: swapIndex)
  }

  private func recordSymmetricPair(input: UInt32, _ other: UInt32, by swapIndex: Int) -> Bool {
    let original = inputs[input]
    let image = inputs[other]
    guard original.isMessage == image.isMessage, original.label == image.label,
      rules.bounds.views == nil || original.view == image.view,
      !original.isMessage
        || swaps[swapIndex].swappedIndex(Int(original.sender)) == Int(image.sender)
    else { return false }
    return swaps[swapIndex].inputs.insertPair(input, other)
  }

  private func recordSymmetricPair(snapshot: UInt32, _ other: UInt32, by swapIndex: Int) -> Bool {
    let original = locals.snapshots[Int(snapshot)]
    let image = locals.snapshots[Int(other)]
    guard swaps[swapIndex].swappedIndex(original.nodeIndex) == image.nodeIndex,
      original.isUp == image.isUp,
      original.mayCrash == image.mayCrash, original.timerBudgets == image.timerBudgets,
      original.receivedForgeries.map(\.group) == image.receivedForgeries.map(\.group),
      original.isInLastView == image.isInLastView,
      original.pendingWrites.map({ $0 == nil }) == image.pendingWrites.map({ $0 == nil }),
      original.hasRequest == image.hasRequest,
      original.letter == image.letter
    else { return false }
    return swaps[swapIndex].snapshots.insertPair(snapshot, other)
  }

  private func recordSymmetricPair(facts original: UInt32, _ other: UInt32, by swapIndex: Int)
    -> Bool
  {
    typed.monitors.summaries[Int(original)].violations
      == typed.monitors.summaries[Int(other)].violations
      && swaps[swapIndex].monitorStates.insertPair(original, other)
  }

  /// Records how each node swap maps the unstarted nodes.
  private func recordInitialSymmetricPairs() {
    if swaps.isEmpty { return }
    let localIDs = rules.nodeIndices.map { typed.values.unstartedState($0) }
    let unstarted = localIDs.map { locals[$0].snapshot }
    for swapIndex in swaps.indices {
      var agrees =
        swaps[swapIndex].factBatches.insertPair(0, 0)
        && swaps[swapIndex].monitorStates.insertPair(0, 0)
      for nodeIndex in rules.nodeIndices {
        let other = swaps[swapIndex].swappedIndex(nodeIndex)
        agrees =
          agrees
          && recordSymmetricPair(snapshot: unstarted[nodeIndex], unstarted[other], by: swapIndex)
      }
      if !agrees { return recordAsymmetry(swaps[swapIndex]) }
    }
  }

  /// Verifies that the adversary can forge the swapped messages from the swapped knowledge.
  ///
  /// A relayed message swaps like the original. Any other forgery must not depend on the swap.
  private func verifySymmetry(ofEnvironment id: UInt32) {
    for index in swaps.indices where asymmetry == nil {
      guard let image = swappedEnvironment(id, by: index) else {
        return recordAsymmetry(swaps[index])
      }
      for input in environments.states[id].knowledge {
        guard let swapped = swaps[index].inputs[input] else { continue }
        for sender in rules.bounds.adversary.nodes {
          let pair = [input, swapped].map { typed.values.relayed($0, by: sender) }
          _ = swaps[index].inputs.insertPair(pair[0], pair[1])
        }
      }
      let images = environments.conditions(of: id).forgeries.compactMap { input in
        _ = swaps[index].inputs.insertPair(input, input)
        return swaps[index].inputs[input]
      }
      if !meter.isStopped,
        images.sorted(by: inputs.precedes) != environments.conditions(of: image).forgeries
      {
        recordAsymmetry(swaps[index])
      }
    }
  }

  private func swappedEnvironment(_ id: UInt32, by swapIndex: Int) -> UInt32? {
    var environment = environments.states[id]
    let images = environment.knowledge.compactMap { swaps[swapIndex].inputs[$0] }
    guard images.count == environment.knowledge.count else { return nil }
    environment.knowledge = images
    return intern(environment)
  }

  private func recordAsymmetry(_ swap: NodeSwap) {
    asymmetry = (rules.actionTable.nodeNames[swap.first], rules.actionTable.nodeNames[swap.second])
  }

  // MARK: States

  /// Returns an ID under each node permutation; empty if the symmetry check failed.
  func permutedStates(of id: UInt32, _ part: StatePart) -> [UInt32] {
    switch part {
    case .monitor: return permutedStates(of: id) { swaps[$1].monitorStates[$0] }
    case .environment: return permutedStates(of: id, by: swappedEnvironment)
    case .local:
      if let known = localImages[UInt64(id)] { return known }
      let images = permutedStates(of: id, by: swappedLocalState)
      localImages.insert(UInt64(id), images)
      return images
    }
  }

  private func swappedLocalState(_ local: UInt32, by swapIndex: Int) -> UInt32? {
    guard let snapshot = swaps[swapIndex].snapshots[locals[local].snapshot] else {
      return nil
    }
    var waiting: [UInt32] = []
    for input in locals.inbox(of: local) {
      let summary = inputs[input]
      guard let image = swaps[swapIndex].inputs[summary.identity] else { return nil }
      inputs.insert(
        inputs.timer(image, due: summary.deadline), into: &waiting)
    }
    return locals.intern(snapshot: snapshot, inbox: waiting)
  }

  /// - Returns: An empty array if the symmetry check failed.
  private func permutedStates(of id: UInt32, by swap: (UInt32, Int) -> UInt32?) -> [UInt32] {
    if asymmetry != nil { return [] }
    var images = [id]
    for permutation in permutations.all.dropFirst() {
      guard let image = swap(images[permutation.parent], permutation.swap) else {
        return []
      }
      images.append(image)
    }
    return images
  }
}
