/// What one worker of a ``BreadthFirstSearch`` does: expands a part of the round's states, and then looks up what all
/// workers found, as far as it falls into its segments.
///
/// In each phase only one thread has a worker, and it reads of the others what they left in the phase before.
@safe
final class SearchWorker<System: TransitionSystem, Visited: VisitedStates>: @unchecked Sendable {
  // Unchecked, as the phases say who may read and write what.
  var system: System
  var buffer: SuccessorBuffer
  /// What each worker is to look up; last, what is out of the constraint, or not yet known to be looked up at all.
  let lists: UnsafeMutablePointer<LookupList<Visited.Key>>
  /// What need not be looked up again.
  let recent = RecentKeys<Visited.Key>()
  /// How many workers there are, and which of them this one is.
  let (workers, number): (Int, Int)
  /// The canonical rows, where there is symmetry, and for how many there is room.
  var canonical: UnsafeMutablePointer<UInt32>
  var capacity = 0
  var isSymmetric: Bool
  let isConstrained: Bool
  var judge: LetterJudge
  /// What was found first of each property, and of what has no property.
  var found: [Discovery?]
  var deadlock: UInt64?
  var failure: UInt64?
  var deadlocks = 0
  var taken: [Int]
  var distinct: [Int]
  /// What leaves steps out.
  var reduction: Reduction<Visited>?
  /// How many steps were told of the states that were expanded last, and not left out.
  var generated = 0

  /// A state that decides a property.
  struct Discovery {
    /// How it was come to.
    var link: UInt64
    var row: [UInt32]
  }

  /// - Parameters:
  ///   - system: What is explored.
  ///   - judge: What is asked of states and steps.
  ///   - properties: How many properties that checks.
  ///   - number: Which worker this is.
  ///   - workers: How many there are.
  init(_ system: System, _ judge: LetterJudge, properties: Int, number: Int, of workers: Int) {
    (self.system, self.judge, self.number, self.workers) = (system, judge, number, workers)
    buffer = SuccessorBuffer(width: system.width)
    (isSymmetric, isConstrained) = (system.hasSymmetry, system.hasConstraint)
    found = Array(repeating: nil, count: properties)
    taken = Array(repeating: 0, count: system.actions.count)
    distinct = taken
    // Freed in `deinit`.
    unsafe lists = .allocate(capacity: workers + 1)
    for list in 0...workers { unsafe (lists + list).initialize(to: LookupList()) }
    // Empty until `makeRoom`; freed there or in `deinit`.
    unsafe canonical = .allocate(capacity: 0)
  }

  deinit {
    // As many as were made; the type is trivial.
    for list in 0...workers { unsafe lists[list].free() }
    unsafe lists.deallocate()
    recent.free()
    unsafe canonical.deallocate()
  }

  /// Counts no action as taken.
  func forgetActions() {
    for action in taken.indices { (taken[action], distinct[action]) = (0, 0) }
  }

  // MARK: Expanding

  /// Tells the steps of some states of the frontier into the buffer, and takes their keys.
  ///
  /// - Parameters:
  ///   - range: Which states, by their places in the frontier.
  ///   - frontier: The states of this depth.
  ///   - number: The number of the frontier's first state.
  func expand(_ range: Range<Int>, of frontier: RowBlocks, from number: UInt64) {
    clear()
    for place in range {
      let before = buffer.count
      let number = number &+ UInt64(truncatingIfNeeded: place)
      buffer.begin(number)
      frontier.withRow(place) { row in
        system.appendSuccessors(of: row, to: &buffer)
        if buffer.hasFailed { fail(number) }
        if buffer.count == before { stuck(number) } else { finish(from: before, parent: row) }
      }
    }
  }

  /// Tells the initial states into the buffer.
  func begin() {
    clear()
    buffer.begin(Link.root)
    system.appendInitialStates(to: &buffer)
    if buffer.hasFailed { fail(Link.root) }
    let none: [UInt32] = []
    finish(from: 0, parent: none.span)
  }

  private func clear() {
    buffer.clear()
    generated = 0
    // As many as were made.
    for list in 0...workers { unsafe lists[list].clear() }
  }

  func stuck(_ number: UInt64) {
    deadlocks += 1
    if deadlock == nil { deadlock = number }
  }

  func fail(_ number: UInt64) {
    if failure == nil { failure = number }
  }

  /// Takes the keys of the steps of one state, and asks of each step what is to be asked of steps.
  @inline(__always)
  func finish(from first: Int, parent: Span<UInt32>) {
    precondition(buffer.count - first < 1 << Link.ordinalBits, "a state has too many steps")
    Self.count(first..<buffer.count, of: buffer, in: &taken)
    if isSymmetric && buffer.count > capacity { makeRoom(buffer.count) }
    if judge.open & judge.ofSteps != 0 { judgeSteps(from: first) }
    generated &+= buffer.count - first
    // Reduction has to know of all steps where they lead.
    let skipsKnown = Visited.keyWords > 0 && reduction == nil
    for index in first..<buffer.count {
      let key = key(index)
      let isOutside = isConstrained && !isWithin(index, parent)
      let isKnown = skipsKnown && !isOutside && recent.note(key)
      // A step that changes nothing finds nothing. What is looked up is as likely as not, so that no branch is taken.
      let times = (buffer.isRow(index, parent) ? 0 : 1) & (isKnown ? 0 : 1)
      // There is a list for each worker, and one more.
      unsafe lists[isOutside || reduction != nil ? workers : Self.owner(of: key, workers)].append(
        key, step: Int32(truncatingIfNeeded: index), times: times)
    }
    if let reduction { reduce(from: first, reduction) }
  }

  /// Which worker looks up a key: each has segments of its own.
  @inline(__always)
  static func owner(of key: Visited.Key, _ workers: Int) -> Int {
    (Segments.index(key.word) &* workers) / Segments.count
  }

  /// Counts the actions of steps; that the counts are nobody else's is looked up once for all.
  @inline(__always)
  private static func count(
    _ steps: Range<Int>, of buffer: borrowing SuccessorBuffer, in taken: inout [Int]
  ) {
    var taken = taken.mutableSpan
    // The indices are those of steps that were told.
    for index in steps { unsafe taken[Int(truncatingIfNeeded: buffer.actions[index])] &+= 1 }
  }

  /// The key of the state that a step leads to.
  @inline(__always)
  func key(_ step: Int) -> Visited.Key {
    isSymmetric
      ? canonicalKey(step) : buffer.withRow(step) { Visited.key(of: $0, in: &system) }
  }

  @inline(never)
  private func makeRoom(_ count: Int) {
    let larger = max(2 * capacity, count, 256)
    let newRows = UnsafeMutablePointer<UInt32>.allocate(capacity: larger * buffer.width)
    // The old block, which holds `capacity` rows, is moved and freed.
    unsafe newRows.update(from: canonical, count: capacity * buffer.width)
    unsafe canonical.deallocate()
    unsafe (canonical, capacity) = (newRows, larger)
  }

  func isWithin(_ index: Int, _ parent: Span<UInt32>) -> Bool {
    buffer.withRow(index) { system.isWithin($0, from: parent) }
  }

  func judgeSteps(from first: Int) {
    for index in first..<buffer.count {
      let letter = buffer.withRow(index) { system.letter(of: $0) }
      note(judge.decided(by: letter | buffer.pulses(index)) & judge.ofSteps, index)
    }
  }

  private func canonicalKey(_ index: Int) -> Visited.Key {
    let width = buffer.width
    // Room was made for as many rows as there are steps.
    let target = unsafe canonical + index * width
    buffer.withRow(index) { row in
      for word in 0..<width { unsafe target[word] = row[word] }
    }
    var draft = unsafe MutableSpan(_unsafeStart: target, count: width)
    system.canonicalise(&draft)
    return Visited.key(of: draft.span, in: &system)
  }

  // MARK: Looking up

  /// Looks up what a worker left to this one; no other may ask about the same segments meanwhile.
  func settle(_ other: SearchWorker, _ visited: Visited) {
    // There is a list for each worker, and this one's is nobody else's now.
    let list = unsafe other.lists + number
    unsafe list.pointee.forgetNews(steps: other.buffer.count)
    let lookups = unsafe list.pointee
    var first = 0
    while first < lookups.count {
      let end = min(first &+ 32, lookups.count)
      // Looking at 32 keys together lets their cache misses overlap.
      var unseen: UInt64 = 0
      for index in (first..<end).reversed() {
        unseen = unseen &<< 1 | (1 ^ visited.glance(lookups.key(index)))
      }
      // Those that may be elsewhere, likewise.
      var others = unseen
      while others != 0 {
        let place = UInt64(truncatingIfNeeded: others.trailingZeroBitCount)
        others &= others &- 1
        unseen ^= visited.glanceFurther(lookups.key(first &+ Int(place))) &<< place
      }
      while unseen != 0 {
        settle(other, lookups, first &+ unseen.trailingZeroBitCount, visited)
        unseen &= unseen &- 1
      }
      first = end
    }
  }

  @inline(__always)
  private func settle(
    _ other: SearchWorker, _ lookups: LookupList<Visited.Key>, _ index: Int, _ visited: Visited
  ) {
    let (key, step) = lookups[index]
    if !other.withCanonicalRow(Int(step), { visited.insert(key, $0) }) { return }
    if let reduction { _ = other.withCanonicalRow(Int(step)) { reduction.fresh.insert(key, $0) } }
    lookups.setNew(Int(step))
  }

  /// Checks the states that this worker's steps found, and leaves only these steps in the buffer.
  func keepNew() {
    // The last list is of steps out of the constraint: their states are judged, as TLC does, and not explored.
    let outside = unsafe lists + workers
    if isConstrained {
      unsafe outside.pointee.forgetNews(steps: buffer.count)
      for index in 0..<(unsafe outside.pointee.count) {
        unsafe outside.pointee.setNew(Int(outside.pointee[index].step))
      }
    }
    var kept = 0
    for word in 0..<(buffer.count + 63) / 64 {
      var found: UInt64 = 0
      // There is a list for each worker.
      for list in 0..<workers { found |= unsafe lists[list].newSteps(word) }
      var judged = isConstrained ? unsafe found | outside.pointee.newSteps(word) : found
      while judged != 0 {
        let bit = judged & (0 &- judged)
        let step = word &* 64 &+ judged.trailingZeroBitCount
        judged ^= bit
        if judge.open != 0 { judgeState(step) }
        if found & bit == 0 { continue }
        // The action is one of the system's, and the step was told.
        distinct[unsafe Int(truncatingIfNeeded: buffer.actions[step])] &+= 1
        buffer.move(step, to: kept)
        kept &+= 1
      }
    }
    buffer.truncate(to: kept)
  }

  @inline(__always)
  func withCanonicalRow<R>(_ index: Int, _ body: (Span<UInt32>) -> R) -> R {
    if !isSymmetric { return buffer.withRow(index, body) }
    // The row was written when its key was taken.
    return unsafe body(
      Span(_unsafeStart: canonical + index * buffer.width, count: buffer.width))
  }

  /// Asks of a state what is to be asked of states.
  private func judgeState(_ step: Int) {
    let letter = buffer.withRow(step) { system.letter(of: $0) }
    let decided = judge.decided(by: letter) & judge.open & ~judge.ofSteps
    if decided != 0 { note(decided, step) }
  }

  /// Notes what a step decides, if nothing before it did.
  func note(_ decided: UInt64, _ index: Int) {
    var bits = decided & judge.open
    while bits != 0 {
      let property = bits.trailingZeroBitCount
      bits &= bits - 1
      judge.open &= ~(1 << UInt64(property))
      // The index is that of a step that was told.
      let link = unsafe buffer.links[index]
      let row = buffer.withRow(index) { row in row.indices.map { row[$0] } }
      found[property] = Discovery(link: link, row: row)
    }
  }
}
