import NocturneDeterminism

/// A depth-first search for a linearization of the calls on one key.
///
/// The search keeps its path. After a new event it goes back only as far as it must.
///
/// A *guess* linearizes a call that has no answer. Each such call can take effect only once, but
/// enforcing that makes the search try every subset of the guesses. So the search relaxes the rule:
/// after any answered call, it may repeat a guess. That only adds paths, so a failure is real.
/// A successful path may use an operation more often than it was called. The search then enforces
/// the rule for that operation, which is now *counted*, and backtracks.
///
/// - Source: Wing and Gong, *Testing and verifying concurrent objects*, 1993. The cache of dead
///   ends is from Lowe, *Testing for linearizability*, 2017.
struct Search {
  struct Call {
    var operation: Int32
    /// The number of returns before the call started.
    var start: Int
    var result: Int32?
    var isReadOnly: Bool
    /// The index of the last frame that the call led to; -1 if the call is not on the path.
    var frame = -1

    var isTaken: Bool { frame >= 0 }
  }

  /// A point of the path: the calls that are linearized so far, and the state after them.
  private struct Frame {
    var state: Int32
    /// The call that led here; -1 at the root.
    var call = -1
    /// The state before that call if it has no answer; else -1.
    var stateBefore: Int32 = -1
    /// The first return whose call is not linearized. Only calls that start before it can be next.
    var deadline = 0
    /// A hash of the set of linearized calls that have returned.
    var hash: (high: UInt64, low: UInt64) = (0, 0)
    /// The call's `frame` before this one.
    var earlierUse = -1
    /// Two lists in `links`: the guesses that cannot be repeated now, and the counted ones.
    var guesses: (blocked: Int32, counted: Int32) = (-1, -1)
    /// The index at which the guesses since the last answered call begin.
    var firstGuess = 1
    /// An operation that the path has guessed more often than it was called; else -1.
    var overused: Int32 = -1
    /// The length of `failedGuesses` when the frame was pushed.
    var mark = 0
    /// The next move to try; -1 before the first.
    var cursor = -1
    /// The search's `version` for which `cursor` is valid.
    var version = 0
  }

  let cache: TransitionCache
  private(set) var calls: [Call] = []
  /// The calls that have returned, in that order.
  private(set) var returns: [Int] = []
  /// The total length of the lists in `overlapping`.
  private(set) var overlaps = 0
  /// The latest deadline of any path. After a failure, no path gets past this return.
  private(set) var furthest = 0
  /// For each state, the earliest deadline under which a path has entered it.
  private(set) var firstEntered: [Int] = [-1]
  /// For each return, the answered calls that were open at it, in the order of their returns.
  private var overlapping: [[Int32]] = []
  /// The calls without an answer that can change the state, in the order of their starts.
  private var unanswered: [Int] = []
  /// For each operation, how often the path guesses it, and whether that number is limited.
  private var usage: [(guesses: Int, isCounted: Bool)] = []
  /// The number of calls that have ended. Each end changes the moves of earlier frames.
  private var version = 0
  private var roots: [Int32]
  private var path: [Frame] = []
  /// For each failed frame's hash, a list in `links` of the guesses with which it failed.
  private var deadEnds = LookupTable<Fingerprint128, Int32>()
  /// The failed frames that follow guesses. They become dead ends when the frame before the
  /// guesses fails too.
  private var failedGuesses: [(key: Fingerprint128, blocked: Int32)] = []
  private var links: [(value: Int32, next: Int32)] = []

  /// Creates a search that may start in any of the states `roots`.
  init(_ cache: TransitionCache, roots: [Int32] = [0]) {
    self.cache = cache
    self.roots = roots
  }

  // MARK: Events

  /// Adds a call, and returns its number.
  mutating func invoke(_ operation: Int32, isReadOnly: Bool) -> Int {
    if !isReadOnly { unanswered.append(calls.count) }
    while usage.count <= operation { usage.append((0, false)) }
    calls.append(Call(operation: operation, start: returns.count, isReadOnly: isReadOnly))
    return calls.count - 1
  }

  /// Adds a return. If `result` is nil, the call may have any result, or no effect at all.
  mutating func complete(_ call: Int, result: Int32?, isReadOnly: Bool) {
    cancel(call)
    calls[call].result = result
    calls[call].isReadOnly = isReadOnly
    // Resume at the last state that gives this result. That saves most of the backtracking.
    let fit = frames(sinceStartOf: call).last {
      cache.apply(calls[call].operation, to: path[$0].state).result == result
    }
    while let fit, path.count > fit + 1 { pop() }
    returns.append(call)
    overlapping.append([])
    for index in calls[call].start..<returns.count { overlapping[index].append(Int32(call)) }
    overlaps += returns.count - calls[call].start
    cache.steps += returns.count - calls[call].start
  }

  /// Removes an unanswered call, and the part of the path that could depend on it.
  mutating func cancel(_ call: Int) {
    if !calls[call].isReadOnly, let index = unanswered.lastIndex(of: call) {
      cache.steps += unanswered.count - index
      unanswered.remove(at: index)
    }
    let operation = calls[call].operation
    if usage[Int(operation)].guesses > 0 {
      let window = frames(sinceStartOf: call).dropFirst()
      cache.steps += window.count / 4
      let guess = window.first {
        path[$0].stateBefore >= 0 && calls[path[$0].call].operation == operation
      }
      while path.count > guess ?? .max { pop() }
    }
    version += 1
  }

  /// The indices of the frames at which the call can be next.
  private func frames(sinceStartOf call: Int) -> Range<Int> {
    path.prefixCount { $0.deadline < calls[call].start }..<path.count
  }

  // MARK: Searching

  /// Returns whether some path gets past the first `goal` returns. Returns nil when the cache has
  /// counted `limit` steps; another call then continues the search.
  mutating func run(goal: Int, limit: Int) -> Bool? {
    while true {
      guard let frame = path.last else {
        guard let root = roots.popLast() else { return false }
        path.append(Frame(state: root))
        continue
      }
      if frame.deadline >= goal {
        if frame.overused < 0 { return true }
        while usage[Int(frame.overused)].guesses > 0 { pop() }
        usage[Int(frame.overused)].isCounted = true
        path[path.count - 1].cursor = -1
        continue
      }
      if cache.steps >= limit { return nil }
      if frame.version != version {
        path[path.count - 1].cursor = -1
        path[path.count - 1].version = version
        continue
      }
      if advance(from: frame) { continue }
      recordDeadEnd(frame)
      pop()
    }
  }

  /// Extends the path by the frame's next move. Returns false if no move is left.
  private mutating func advance(from frame: Frame) -> Bool {
    let top = path.count - 1
    let open = overlapping[frame.deadline]
    if frame.cursor == .max { return false }
    if frame.cursor < 0, let read = firstMatchingRead(among: open, in: frame.state) {
      // A read changes nothing, so no other move can be better.
      path[top].cursor = .max
      return push(read, state: frame.state, on: frame)
    }
    var cursor = max(frame.cursor, 0)
    defer { path[top].cursor = cursor }
    while cursor < open.count {
      let call = Int(open[cursor])
      cursor += 1
      cache.steps += 1
      if calls[call].isTaken || calls[call].isReadOnly { continue }
      if let state = nextState(call, frame), push(call, state: state, on: frame) { return true }
    }
    if cursor == open.count {
      cursor += 1
      let due = returns[frame.deadline]
      if calls[due].result == nil, push(due, state: frame.state, on: frame) { return true }
    }
    // Guesses come last, because most histories need few. A second round tries the repeated ones.
    let count = unanswered.prefixCount { calls[$0].start <= frame.deadline }
    while cursor - open.count <= 2 * count {
      let (round, index) = (cursor - open.count - 1).quotientAndRemainder(dividingBy: count)
      let call = unanswered[index]
      cursor += 1
      cache.steps += 1
      if isBlocked(call, frame) || round == 1 && usage[Int(calls[call].operation)].guesses == 0 {
        continue
      }
      guard let state = nextState(call, frame), state != frame.state,
        isFirstFreeCopy(index, frame), isOverused(call, among: count) == (round == 1)
      else { continue }
      var parent = frame
      if round == 1, parent.overused < 0 { parent.overused = calls[call].operation }
      if push(call, state: state, on: parent, isGuess: true) { return true }
    }
    return false
  }

  private func firstMatchingRead(among open: [Int32], in state: Int32) -> Int? {
    cache.steps += open.count
    for number in open {
      let call = calls[Int(number)]
      if call.isReadOnly, !call.isTaken,
        cache.apply(call.operation, to: state).result == call.result
      {
        return Int(number)
      }
    }
    return nil
  }

  /// The state after the call; nil if the call cannot be next, or need not be.
  private func nextState(_ number: Int, _ frame: Frame) -> Int32? {
    let call = calls[number]
    let next = cache.apply(call.operation, to: frame.state)
    if let result = call.result, result != next.result { return nil }
    if frame.stateBefore >= 0 {
      // If this call hides the effect of the last guess, the path without the guess is as good.
      if cache.apply(call.operation, to: frame.stateBefore) == next { return nil }
    }
    return next.state
  }

  private func isBlocked(_ guess: Int, _ frame: Frame) -> Bool {
    calls[guess].frame >= (usage[Int(calls[guess].operation)].isCounted ? 0 : frame.firstGuess)
  }

  /// Equal calls without an answer can replace each other, so they are guessed in order.
  private func isFirstFreeCopy(_ index: Int, _ frame: Frame) -> Bool {
    let operation = calls[unanswered[index]].operation
    let copy = unanswered[..<index].lastIndex { calls[$0].operation == operation }
    cache.steps += (index - (copy ?? 0)) / 4
    return copy.map { isBlocked(unanswered[$0], frame) } ?? true
  }

  /// Whether the path already guesses the operation as often as the first `count` unanswered calls
  /// contain it.
  private func isOverused(_ call: Int, among count: Int) -> Bool {
    let operation = calls[call].operation
    let used = usage[Int(operation)].guesses
    if used == 0 { return false }
    cache.steps += count / 4
    return used >= unanswered[..<count].count { calls[$0].operation == operation }
  }

  /// Linearizes the call, unless that leads to a known dead end.
  private mutating func push(_ call: Int, state: Int32, on parent: Frame, isGuess: Bool = false)
    -> Bool
  {
    var frame = parent
    frame.state = state
    frame.call = call
    frame.earlierUse = calls[call].frame
    frame.cursor = -1
    frame.stateBefore = isGuess ? parent.state : -1
    if !isGuess {
      var bits = SplitMix64(state: UInt64(call))
      frame.hash = (frame.hash.high ^ bits.next(), frame.hash.low ^ bits.next())
      frame.guesses.blocked = frame.guesses.counted
      frame.firstGuess = path.count + 1
    }
    calls[call].frame = path.count
    frame.mark = failedGuesses.count
    if isDeadEnd(frame, key(frame)) || isGuess && isDeadEnd(frame, provisionalKey(frame)) {
      calls[call].frame = frame.earlierUse
      return false
    }
    if isGuess {
      let operation = Int(calls[call].operation)
      usage[operation].guesses += 1
      frame.guesses.blocked = link(call, to: frame.guesses.blocked)
      if usage[operation].isCounted {
        frame.guesses.counted = link(call, to: frame.guesses.counted)
      }
    }
    while frame.deadline < returns.count, calls[returns[frame.deadline]].isTaken {
      frame.deadline += 1
    }
    furthest = max(furthest, frame.deadline)
    while firstEntered.count <= state { firstEntered.append(.max) }
    firstEntered[Int(state)] = min(firstEntered[Int(state)], parent.deadline)
    path.append(frame)
    return true
  }

  private mutating func pop() {
    let frame = path.removeLast()
    if frame.call >= 0 { calls[frame.call].frame = frame.earlierUse }
    if frame.stateBefore >= 0 {
      usage[Int(calls[frame.call].operation)].guesses -= 1
    } else {
      failedGuesses.removeLast(failedGuesses.count - frame.mark)
    }
  }

  private mutating func link(_ value: Int, to next: Int32) -> Int32 {
    links.append((Int32(value), next))
    return Int32(links.count - 1)
  }

  // MARK: Dead ends

  private func key(_ frame: Frame) -> Fingerprint128 {
    let state = mix64(UInt64(frame.state))
    return Fingerprint128(high: frame.hash.high ^ state, low: frame.hash.low ^ mix64(state))
  }

  /// A frame after a guess leaves some moves to the frame before it. So its failure holds only
  /// for that earlier state, and only until the next return.
  private func provisionalKey(_ frame: Frame) -> Fingerprint128 {
    let key = key(frame)
    let context = mix64(UInt64(returns.count) << 32 | UInt64(frame.stateBefore))
    return Fingerprint128(high: key.high &+ context, low: key.low ^ context)
  }

  private mutating func recordDeadEnd(_ frame: Frame) {
    if frame.stateBefore >= 0 {
      failedGuesses.append((key(frame), frame.guesses.blocked))
      return record(provisionalKey(frame), frame.guesses.blocked)
    }
    record(key(frame), frame.guesses.blocked)
    for (key, blocked) in failedGuesses[frame.mark...] { record(key, blocked) }
  }

  private mutating func record(_ key: Fingerprint128, _ blocked: Int32) {
    let earlier = deadEnds.insert(key, Int32(links.count))
    links.append((blocked, earlier ?? -1))
    cache.steps += 10
  }

  /// Whether the frame has failed before with a subset of its guesses, and so with more moves left.
  private func isDeadEnd(_ frame: Frame, _ key: Fingerprint128) -> Bool {
    var entry = deadEnds[key] ?? -1
    while entry >= 0 {
      var guess = links[Int(entry)].value
      while guess >= 0, isBlocked(Int(links[Int(guess)].value), frame) {
        guess = links[Int(guess)].next
        cache.steps += 1
      }
      if guess < 0 { return true }
      entry = links[Int(entry)].next
      cache.steps += 1
    }
    return false
  }
}
