/// One worker of a ``BreadthFirstSearch``. It expands a part of the frontier, then looks up all
/// workers' successors that fall into its segments of the visited table.
///
/// In each phase one thread owns the worker, and reads only the others' output of earlier phases.
@safe
final class SearchWorker<System: TransitionSystem, Visited: VisitedStates>: @unchecked Sendable {
  // Sendable is unchecked because the phases keep readers and writers apart.
  var system: System
  var buffer: SuccessorBuffer
  /// One lookup list per worker. An extra last list holds the successors that violate the state
  /// constraint.
  let lists: UnsafeMutablePointer<VisitedLookupBatch<Visited.Key>>
  let recent = RecentFingerprintCache<Visited.Key>()
  let (workerCount, workerIndex): (Int, Int)
  /// The canonical form of each successor under symmetry reduction. Holds `capacity` rows.
  var canonical: UnsafeMutablePointer<UInt32>
  var capacity = 0
  var isSymmetric: Bool
  let isConstrained: Bool
  var evaluator: PropertyEvaluator
  /// The first counterexample or witness found for each property.
  var found: [ViolationOrWitnessState?]
  var deadlock: UInt64?
  var failure: UInt64?
  var deadlocks = 0
  var taken: [Int]
  var distinct: [Int]
  /// The number of successors in the latest expansion.
  var generated = 0

  /// A state that violates an invariant or witnesses a reachability property.
  struct ViolationOrWitnessState {
    var link: UInt64
    var row: [UInt32]
  }

  init(
    _ system: System, _ evaluator: PropertyEvaluator, properties: Int, workerIndex: Int,
    of workers: Int
  ) {
    self.system = system
    self.evaluator = evaluator
    self.workerIndex = workerIndex
    self.workerCount = workers
    buffer = SuccessorBuffer(width: system.width)
    isSymmetric = system.hasSymmetry
    isConstrained = system.hasConstraint
    found = Array(repeating: nil, count: properties)
    taken = Array(repeating: 0, count: system.actions.count)
    distinct = taken
    // Safe: `deinit` frees the memory.
    unsafe lists = .allocate(capacity: workers + 1)
    for list in 0...workers { unsafe (lists + list).initialize(to: VisitedLookupBatch()) }
    // Safe: the memory is freed on growth or in `deinit`.
    unsafe canonical = .allocate(capacity: 0)
  }

  deinit {
    // Safe: the worker owns these allocations, and `lists` has `workerCount + 1` entries.
    for list in 0...workerCount { unsafe lists[list].free() }
    unsafe lists.deallocate()
    recent.free()
    unsafe canonical.deallocate()
  }

  func resetActionCounts() {
    for action in taken.indices {
      taken[action] = 0
      distinct[action] = 0
    }
  }

  // MARK: Expanding

  /// Generates the successors of a range of the frontier, and queues their lookups.
  ///
  /// - Parameter stateID: The ID of the frontier's first state.
  func expandStates(_ range: Range<Int>, of frontier: StateVectorList, from stateID: UInt64) {
    clearSuccessorsAndLookups()
    for position in range {
      let before = buffer.count
      let stateID = stateID &+ UInt64(truncatingIfNeeded: position)
      buffer.setParent(stateID)
      frontier.withState(position) { row in
        system.appendSuccessors(of: row, to: &buffer)
        if buffer.hasFailed, failure == nil { failure = stateID }
        if buffer.count == before {
          deadlocks += 1
          if deadlock == nil { deadlock = stateID }
        } else {
          queueVisitedSetLookups(from: before, parent: row)
        }
      }
    }
  }

  func generateInitialStates() {
    clearSuccessorsAndLookups()
    buffer.setParent(PackedParentPointer.root)
    system.appendInitialStates(to: &buffer)
    if buffer.hasFailed { failure = PackedParentPointer.root }
    let none: [UInt32] = []
    queueVisitedSetLookups(from: 0, parent: none.span)
  }

  private func clearSuccessorsAndLookups() {
    buffer.clear()
    generated = 0
    // Safe: `lists` has `workerCount + 1` entries.
    for list in 0...workerCount { unsafe lists[list].clear() }
  }

  /// Queues the lookups for one state's successors, and checks the step properties.
  @inline(__always)
  func queueVisitedSetLookups(from first: Int, parent: Span<UInt32>) {
    precondition(
      buffer.count - first < 1 << PackedParentPointer.ordinalBits, "a state has too many steps")
    Self.countActions(first..<buffer.count, of: buffer, in: &taken)
    if isSymmetric && buffer.count > capacity { growCanonicalStateBuffer(buffer.count) }
    if evaluator.undecided & evaluator.stepProperties != 0 { checkStepProperties(from: first) }
    generated &+= buffer.count - first
    let skipsKnown = Visited.keyWords > 0
    for index in first..<buffer.count {
      let key = successorFingerprint(index)
      let isOutside = isConstrained && !satisfiesConstraint(index, parent)
      let isKnown = skipsKnown && !isOutside && recent.testAndInsert(key)
      // Skip self-loops and recent states. Use arithmetic, since a branch would be unpredictable.
      let times = (buffer.successorEquals(index, parent) ? 0 : 1) & (isKnown ? 0 : 1)
      // Safe: `lists` has `workerCount + 1` entries.
      unsafe lists[isOutside ? workerCount : Self.owningWorker(of: key, workerCount)]
        .append(key, step: Int32(truncatingIfNeeded: index), times: times)
    }
  }

  /// Returns the worker that owns the key's segment of the visited table.
  @inline(__always)
  static func owningWorker(of key: Visited.Key, _ workers: Int) -> Int {
    (VisitedSetSegments.segmentIndex(key.word) &* workers) / VisitedSetSegments.count
  }

  /// Counts the steps of each action. The span avoids a copy-on-write check per step.
  @inline(__always)
  private static func countActions(
    _ steps: Range<Int>, of buffer: borrowing SuccessorBuffer, in taken: inout [Int]
  ) {
    var taken = taken.mutableSpan
    // Safe: the indices are below `buffer.count`.
    for index in steps { unsafe taken[Int(truncatingIfNeeded: buffer.actions[index])] &+= 1 }
  }

  /// Returns the key of a step's target state.
  @inline(__always)
  func successorFingerprint(_ step: Int) -> Visited.Key {
    isSymmetric
      ? canonicaliseAndFingerprint(step)
      : buffer.withState(step) { Visited.key(of: $0, in: &system) }
  }

  @inline(never)
  private func growCanonicalStateBuffer(_ count: Int) {
    let larger = max(2 * capacity, count, 256)
    // Safe: the allocation holds `capacity` rows.
    unsafe canonical.reallocate(keeping: capacity * buffer.width, capacity: larger * buffer.width)
    capacity = larger
  }

  func satisfiesConstraint(_ index: Int, _ parent: Span<UInt32>) -> Bool {
    buffer.withState(index) { system.satisfiesConstraint($0, from: parent) }
  }

  func checkStepProperties(from first: Int) {
    for index in first..<buffer.count {
      let letter =
        evaluator.stepPropertiesReadStates
        ? buffer.withState(index) { system.truePropositions(in: $0) } : 0
      recordCounterexampleOrWitness(
        evaluator.violatedOrReachedProperties(by: letter | buffer.stepPropositions(index))
          & evaluator.stepProperties,
        index)
    }
  }

  private func canonicaliseAndFingerprint(_ index: Int) -> Visited.Key {
    let width = buffer.width
    // Safe: `canonical` was grown to hold a row for every step in the buffer.
    let target = unsafe canonical + index * width
    buffer.withState(index) { row in
      for word in 0..<width { unsafe target[word] = row[word] }
    }
    var draft = unsafe MutableSpan(_unsafeStart: target, count: width)
    system.canonicalise(&draft)
    return Visited.key(of: draft.span, in: &system)
  }

  // MARK: Looking up

  /// Inserts the keys that `other` queued for this worker, and marks those that are new. No other
  /// thread may access this worker's segments meanwhile.
  func insertQueuedFingerprints(_ other: SearchWorker, _ visited: Visited) {
    // Safe: `lists` has an entry for each worker. In this phase, only this worker uses its entry.
    let list = unsafe other.lists + workerIndex
    unsafe list.pointee.resetNewStateFlags(steps: other.buffer.count)
    let lookups = unsafe list.pointee
    var first = 0
    while first < lookups.count {
      let end = min(first &+ 32, lookups.count)
      // Probing 32 keys together lets their cache misses overlap.
      var unseen: UInt64 = 0
      for index in (first..<end).reversed() {
        unseen = unseen &<< 1 | (1 ^ visited.isFoundByFirstProbe(lookups[index].key))
      }
      // Probe the next cache line for the keys that were not found.
      var others = unseen
      while others != 0 {
        let position = UInt64(truncatingIfNeeded: others.trailingZeroBitCount)
        others &= others &- 1
        unseen ^=
          visited.isFoundBySecondProbe(lookups[first &+ Int(position)].key) &<< position
      }
      while unseen != 0 {
        markVisitedIfNew(other, lookups, first &+ unseen.trailingZeroBitCount, visited)
        unseen &= unseen &- 1
      }
      first = end
    }
  }

  @inline(__always)
  private func markVisitedIfNew(
    _ other: SearchWorker, _ lookups: VisitedLookupBatch<Visited.Key>, _ index: Int,
    _ visited: Visited
  ) {
    let (key, step) = lookups[index]
    if !other.withCanonicalState(Int(step), { visited.insert(key, $0) }) { return }
    lookups.flagAsNewState(Int(step))
  }

  /// Checks the properties on new states, and removes all other successors from the buffer.
  func checkAndKeepNewStates() {
    // Safe: `lists` has an extra last entry. It holds the states outside the constraint, which are
    // checked but not explored, as in TLC.
    let outside = unsafe lists + workerCount
    if isConstrained {
      unsafe outside.pointee.resetNewStateFlags(steps: buffer.count)
      for index in 0..<(unsafe outside.pointee.count) {
        unsafe outside.pointee.flagAsNewState(Int(outside.pointee[index].step))
      }
    }
    var kept = 0
    for word in 0..<(buffer.count + 63) / 64 {
      var found: UInt64 = 0
      // Safe: `lists` has an entry for each worker.
      for list in 0..<workerCount { found |= unsafe lists[list].newStateFlagsInWord(word) }
      var unchecked =
        isConstrained ? unsafe found | outside.pointee.newStateFlagsInWord(word) : found
      while unchecked != 0 {
        let bit = unchecked & (0 &- unchecked)
        let step = word &* 64 &+ unchecked.trailingZeroBitCount
        unchecked ^= bit
        if evaluator.undecided != 0 { checkStateProperties(step) }
        if found & bit == 0 { continue }
        // Safe: `step` is below `buffer.count`.
        distinct[unsafe Int(truncatingIfNeeded: buffer.actions[step])] &+= 1
        buffer.moveSuccessor(step, to: kept)
        kept &+= 1
      }
    }
    buffer.truncate(to: kept)
  }

  @inline(__always)
  func withCanonicalState<R>(_ index: Int, _ body: (Span<UInt32>) -> R) -> R {
    if !isSymmetric { return buffer.withState(index, body) }
    // Safe: this state was written when its fingerprint was computed.
    return unsafe body(Span(_unsafeStart: canonical + index * buffer.width, count: buffer.width))
  }

  private func checkStateProperties(_ step: Int) {
    let letter = buffer.withState(step) { system.truePropositions(in: $0) }
    let decided =
      evaluator.violatedOrReachedProperties(by: letter) & evaluator.undecided & ~evaluator
      .stepProperties
    if decided != 0 { recordCounterexampleOrWitness(decided, step) }
  }

  /// Records a step as the counterexample or witness of each given property that has none yet.
  func recordCounterexampleOrWitness(_ decided: UInt64, _ index: Int) {
    var bits = decided & evaluator.undecided
    while bits != 0 {
      let property = bits.trailingZeroBitCount
      bits &= bits - 1
      evaluator.undecided &= ~(1 << UInt64(property))
      // Safe: the index is below `buffer.count`.
      let link = unsafe buffer.links[index]
      found[property] = ViolationOrWitnessState(link: link, row: buffer.successorState(index))
    }
  }
}
