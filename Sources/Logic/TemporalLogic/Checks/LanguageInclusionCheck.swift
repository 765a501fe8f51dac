import Determinism

/// A Ramsey-based language inclusion check for Büchi automata, without complementation.
///
/// Searches for a lasso word that the left automaton accepts and the right automaton rejects. A
/// finite word is summarised by its transition profile: the pairs of right states that it connects,
/// and whether through an accepting edge. There are finitely many profiles.
///
/// - Source: Büchi, *On a decision method in restricted second order arithmetic* (1962); Fogarty
///   and Vardi, *Büchi complementation and size-change termination* (TACAS 2009).
struct LanguageInclusionCheck {
  /// The states that both automata reach by reading a finite word, the candidate cycle.
  fileprivate struct CycleReachability {
    let state: Int
    let isMarked: Bool
    /// For each state of the right automaton, the bit sets of states that the word leads to: by any
    /// path (`reach`), and by a path with an accepting edge (`marked`).
    let (reach, marked): ([UInt64], [UInt64])
    /// The index of the summary for the word without its last letter, and that letter.
    let (parent, letter): (Int, Int)
  }

  private struct StatesAfterPrefix {
    let state: Int
    let states: UInt64
    let (parent, letter): (Int, Int)
  }

  private typealias Step = (target: Int, isMarked: Bool)

  private let atoms: [String]
  /// One input from each group of inputs that enable the same edges.
  private var letters: [[Bool]] = []
  /// The transitions by letter and state: `steps` for the left automaton, `rows` for the right.
  private var steps: [[[Step]]] = []
  private var rows: [(reach: [UInt64], marked: [UInt64])] = []
  private let (leftInitial, rightInitial): (Int, Int)

  private static let (maxLetters, maxStems, maxLoopProfiles) = (1 << 10, 10_000, 20_000)

  /// Fails if there are too many states or letter classes.
  ///
  /// - Precondition: Every atom of `left` is an atom of `right`.
  init?(_ left: Automaton, within right: Automaton) {
    var (left, right) = (left.withSingleAcceptanceSet(order: Array(0..<left.markCount)), right)
    right = right.withSingleAcceptanceSet(order: Array(0..<right.markCount))
    left.removeUselessStatesKeepingAcceptance()
    right.removeUselessStatesKeepingAcceptance()
    guard right.stateCount <= 64 else { return nil }
    atoms = right.atoms
    (leftInitial, rightInitial) = (left.initial, right.initial)
    guard let letters = Self.distinguishableInputs(&right, left) else { return nil }
    self.letters = letters
    let numbers = left.atoms.map { name in atoms.firstIndex(of: name) ?? 0 }
    for letter in letters {
      steps.append(
        left.edges.map { outgoing in
          outgoing.filter { left.diagrams.evaluate($0.label) { letter[numbers[$0]] } }
            .map { ($0.target, $0.marks == 1) }
        })
      var row = (reach: [UInt64](), marked: [UInt64]())
      for outgoing in right.edges {
        let taken = outgoing.filter { right.diagrams.evaluate($0.label) { letter[$0] } }
        row.reach.append(taken.reduce(0) { $0 | 1 << UInt64($1.target) })
        row.marked.append(taken.reduce(0) { $0 | ($1.marks == 1 ? 1 << UInt64($1.target) : 0) })
      }
      rows.append(row)
    }
  }

  /// Partitions the alphabet by the labels of both automata, and picks one letter per class.
  private static func distinguishableInputs(_ right: inout Automaton, _ left: Automaton)
    -> [[Bool]]?
  {
    var labels = right.edges.flatMap { $0.map(\.label) }
    var known = LookupTable<UInt64, BDD>()
    labels += left.edges.flatMap { outgoing in
      outgoing.map { right.copyEdgeLabelBDD($0.label, of: left, &known) }
    }
    var kinds = [BDD.always]
    var isDone = LookupTable<UInt64, Bool>()
    for label in labels {
      if isDone.insert(label.key, true) != nil { continue }
      kinds = kinds.flatMap { kind in
        [right.diagrams.and(kind, label), right.diagrams.andNot(kind, label)].filter {
          $0 != .never
        }
      }
      if kinds.count > maxLetters || right.diagrams.isExhausted { return nil }
    }
    return kinds.map { right.diagrams.satisfyingAssignment(of: $0, count: right.atoms.count) }
  }

  /// Returns a counterexample, `.some(nil)` if inclusion holds, or nil if a limit is reached.
  mutating func findCounterexample() -> Word?? {
    guard let stems = exploreFinitePrefixes() else { return nil }
    var isLoopStart = [Bool](repeating: false, count: steps.first?.count ?? 0)
    for stem in stems { isLoopStart[stem.state] = true }
    for loopStart in isLoopStart.indices where isLoopStart[loopStart] {
      guard
        let (profiles, found) = findCounterexampleCycle(
          of: loopStart, stems.filter { $0.state == loopStart })
      else {
        return nil
      }
      guard let (stem, profile) = found else { continue }
      return .some(
        Word(prefix: reconstructWord(stems, stem), cycle: reconstructWord(profiles, profile)))
    }
    return .some(nil)
  }

  /// Explores both automata on all finite words: the left one state by state, and the right one on
  /// sets of states. Returns nil at the size limit.
  private func exploreFinitePrefixes() -> [StatesAfterPrefix]? {
    var stems = [
      StatesAfterPrefix(
        state: leftInitial, states: 1 << UInt64(rightInitial), parent: -1, letter: -1)
    ]
    var known = LookupTable<Fingerprint128, Bool>()
    var next = 0
    while next < stems.count {
      let stem = stems[next]
      for letter in letters.indices {
        let states = Self.successorSet(stem.states, rows[letter].reach)
        for step in steps[letter][stem.state] {
          var key = FingerprintAccumulator()
          key.combine(UInt64(step.target))
          key.combine(states)
          if known.insert(key.value, true) != nil { continue }
          stems.append(
            StatesAfterPrefix(state: step.target, states: states, parent: next, letter: letter))
          if stems.count > Self.maxStems { return nil }
        }
      }
      next += 1
    }
    return stems
  }

  private static func successorSet(_ states: UInt64, _ rows: [UInt64]) -> UInt64 {
    var (rest, image): (UInt64, UInt64) = (states, 0)
    while rest != 0 {
      image |= rows[rest.trailingZeroBitCount]
      rest &= rest &- 1
    }
    return image
  }

  /// Searches for a cycle that the left automaton accepts from `loopStart`, and that the right
  /// automaton rejects after one of `stems`. Returns nil at the size limit.
  private func findCounterexampleCycle(
    of loopStart: Int, _ stems: [StatesAfterPrefix]
  ) -> (
    profiles: [CycleReachability], found: (stem: StatesAfterPrefix, profile: CycleReachability)?
  )? {
    var profiles: [CycleReachability] = []
    var known = LookupTable<Fingerprint128, Bool>()
    let identity = rows[0].reach.indices.map { 1 << UInt64($0) as UInt64 }
    let empty = CycleReachability(
      state: loopStart, isMarked: false, reach: identity, marked: identity.map { _ in 0 },
      parent: -1, letter: -1)
    var next = -1
    while next < profiles.count {
      let profile = next < 0 ? empty : profiles[next]
      for letter in letters.indices {
        let (reach, marked) = (rows[letter].reach, rows[letter].marked)
        let longer = profile.reach.map { Self.successorSet($0, reach) }
        let past = profile.reach.indices.map {
          Self.successorSet(profile.reach[$0], marked)
            | Self.successorSet(profile.marked[$0], reach)
        }
        for step in steps[letter][profile.state] {
          let result = CycleReachability(
            state: step.target, isMarked: profile.isMarked || step.isMarked, reach: longer,
            marked: past, parent: next, letter: letter)
          if known.insert(result.key, true) != nil { continue }
          profiles.append(result)
          if profiles.count > Self.maxLoopProfiles { return nil }
          guard result.state == loopStart, result.isMarked else { continue }
          let accepted = result.acceptedStarts
          if let stem = stems.first(where: { $0.states & accepted == 0 }) {
            return (profiles, (stem, result))
          }
        }
      }
      next += 1
    }
    return (profiles, nil)
  }

  private func truePropositionNames(_ letter: Int) -> [String] {
    atoms.indices.filter { letters[letter][$0] }.map { atoms[$0] }
  }

  private func reconstructWord(_ stems: [StatesAfterPrefix], _ last: StatesAfterPrefix)
    -> [[String]]
  {
    var (letters, stem): ([[String]], StatesAfterPrefix) = ([], last)
    while stem.letter >= 0 {
      letters.append(truePropositionNames(stem.letter))
      stem = stems[stem.parent]
    }
    return letters.reversed()
  }

  private func reconstructWord(_ profiles: [CycleReachability], _ last: CycleReachability)
    -> [[String]]
  {
    var letters = [truePropositionNames(last.letter)]
    var parent = last.parent
    while parent >= 0 {
      letters.append(truePropositionNames(profiles[parent].letter))
      parent = profiles[parent].parent
    }
    return letters.reversed()
  }
}

extension LanguageInclusionCheck.CycleReachability {
  var key: Fingerprint128 {
    var accumulator = FingerprintAccumulator()
    accumulator.combine(UInt64(state) << 1 | (isMarked ? 1 : 0))
    for row in reach + marked { accumulator.combine(row) }
    return accumulator.value
  }

  /// The states from which the right automaton accepts the loop word repeated forever.
  var acceptedStarts: UInt64 {
    var paths = reach
    for middle in paths.indices {
      for state in paths.indices where paths[state] >> UInt64(middle) & 1 == 1 {
        paths[state] |= paths[middle]
      }
    }
    var starts: UInt64 = 0
    for state in paths.indices {
      // Check whether the state is on a cycle with an accepting edge.
      let isOnAcceptingCycle = paths.indices.contains { index in
        let isReached = index == state || paths[state] >> UInt64(index) & 1 == 1
        let targets = marked[index]
        return isReached
          && paths.indices.contains { target in
            targets >> UInt64(target) & 1 == 1
              && (target == state || paths[target] >> UInt64(state) & 1 == 1)
          }
      }
      if isOnAcceptingCycle { starts |= 1 << UInt64(state) }
    }
    let onCycle = starts
    for state in paths.indices where paths[state] & onCycle != 0 { starts |= 1 << UInt64(state) }
    return starts
  }
}
