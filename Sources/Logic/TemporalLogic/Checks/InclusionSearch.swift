import Determinism

/// A Ramsey-based language inclusion check for Büchi automata, without complementation.
///
/// Searches for a lasso word that the left automaton accepts and the right automaton rejects. A
/// finite word is summarised by its transition profile: the pairs of right states that it connects,
/// and whether through an accepting edge. There are finitely many profiles.
///
/// - Source: Büchi, *On a decision method in restricted second order arithmetic* (1962); Fogarty
///   and Vardi, *Büchi complementation and size-change termination* (TACAS 2009).
struct InclusionSearch {
  /// The effect of a candidate loop word on both automata.
  fileprivate struct Round {
    let state: Int
    let isMarked: Bool
    /// For each right state, the states reached, and those reached through an accepting edge.
    let (reach, marked): ([UInt64], [UInt64])
    /// The index of the parent profile, and the letter that extends it to this profile.
    let (before, letter): (Int, Int)
  }

  private struct Stem {
    let state: Int
    let states: UInt64
    let (before, letter): (Int, Int)
  }

  private typealias Step = (target: Int, isMarked: Bool)

  private let atoms: [String]
  /// One representative of each class of letters that the labels distinguish.
  private var letters: [[Bool]] = []
  /// The transitions by letter and state: `steps` for the left automaton, `rows` for the right.
  private var steps: [[[Step]]] = []
  private var rows: [(reach: [UInt64], marked: [UInt64])] = []
  private let (first, start): (Int, Int)

  private static let (maxLetters, maxStems, maxRounds) = (1 << 10, 10_000, 20_000)

  /// Fails if there are too many states or letter classes.
  ///
  /// - Precondition: Every atom of `one` is an atom of `other`.
  init?(_ one: Automaton, within other: Automaton) {
    var (one, other) = (one.degeneralised(order: Array(0..<one.markCount)), other)
    other = other.degeneralised(order: Array(0..<other.markCount))
    one.pruneStateBased()
    other.pruneStateBased()
    guard other.stateCount <= 64 else { return nil }
    atoms = other.atoms
    (first, start) = (one.initial, other.initial)
    guard let letters = Self.letters(&other, one) else { return nil }
    self.letters = letters
    let numbers = one.atoms.map { name in atoms.firstIndex(of: name) ?? 0 }
    for letter in letters {
      steps.append(
        one.edges.map { leaving in
          leaving.filter { one.diagrams.isTrue($0.label) { letter[numbers[$0]] } }
            .map { ($0.target, $0.marks == 1) }
        })
      var row = (reach: [UInt64](), marked: [UInt64]())
      for leaving in other.edges {
        let taken = leaving.filter { other.diagrams.isTrue($0.label) { letter[$0] } }
        row.reach.append(taken.reduce(0) { $0 | 1 << UInt64($1.target) })
        row.marked.append(taken.reduce(0) { $0 | ($1.marks == 1 ? 1 << UInt64($1.target) : 0) })
      }
      rows.append(row)
    }
  }

  /// Partitions the alphabet by the labels of both automata, and picks one letter per class.
  private static func letters(_ other: inout Automaton, _ one: Automaton) -> [[Bool]]? {
    var labels = other.edges.flatMap { $0.map(\.label) }
    var known = LookupTable<UInt64, Diagram>()
    labels += one.edges.flatMap { leaving in
      leaving.map { other.copy($0.label, of: one, &known) }
    }
    var kinds = [Diagram.always]
    var isDone = LookupTable<UInt64, Bool>()
    for label in labels {
      let key = UInt64(UInt32(bitPattern: label.index))
      if isDone[key] != nil { continue }
      isDone.insert(key, true)
      kinds = kinds.flatMap { kind in
        [other.diagrams.and(kind, label), other.diagrams.minus(kind, label)].filter { $0 != .never }
      }
      if kinds.count > maxLetters || other.diagrams.isExhausted { return nil }
    }
    return kinds.map { other.diagrams.letter(of: $0, count: other.atoms.count) }
  }

  /// Returns a counterexample, `.some(nil)` if inclusion holds, or nil if a limit is reached.
  mutating func run() -> Word?? {
    guard let stems = stems() else { return nil }
    var isHome = [Bool](repeating: false, count: steps.first?.count ?? 0)
    for stem in stems { isHome[stem.state] = true }
    for home in isHome.indices where isHome[home] {
      guard let (rounds, found) = rounds(of: home, stems.filter { $0.state == home }) else {
        return nil
      }
      guard let (stem, round) = found else { continue }
      return .some(Word(prefix: word(stems, stem), cycle: word(rounds, round)))
    }
    return .some(nil)
  }

  /// The reachable pairs of a left state and a set of right states; nil if there are too many.
  private func stems() -> [Stem]? {
    var stems = [Stem(state: first, states: 1 << UInt64(start), before: -1, letter: -1)]
    var known = LookupTable<Fingerprint128, Bool>()
    var next = 0
    while next < stems.count {
      let stem = stems[next]
      for letter in letters.indices {
        let states = Self.image(stem.states, rows[letter].reach)
        for step in steps[letter][stem.state] {
          var key = FingerprintAccumulator()
          key.absorb(UInt64(step.target))
          key.absorb(states)
          if known[key.value] != nil { continue }
          known.insert(key.value, true)
          stems.append(Stem(state: step.target, states: states, before: next, letter: letter))
          if stems.count > Self.maxStems { return nil }
        }
      }
      next += 1
    }
    return stems
  }

  private static func image(_ states: UInt64, _ rows: [UInt64]) -> UInt64 {
    var (rest, image): (UInt64, UInt64) = (states, 0)
    while rest != 0 {
      image |= rows[rest.trailingZeroBitCount]
      rest &= rest &- 1
    }
    return image
  }

  /// Enumerates loop profiles from a state until one forms a counterexample with a stem.
  private func rounds(
    of home: Int, _ stems: [Stem]
  ) -> (rounds: [Round], found: (stem: Stem, round: Round)?)? {
    var rounds: [Round] = []
    var known = LookupTable<Fingerprint128, Bool>()
    let identity = rows[0].reach.indices.map { 1 << UInt64($0) as UInt64 }
    let empty = Round(
      state: home, isMarked: false, reach: identity, marked: identity.map { _ in 0 }, before: -1,
      letter: -1)
    var next = -1
    while next < rounds.count {
      let round = next < 0 ? empty : rounds[next]
      for letter in letters.indices {
        let (reach, marked) = (rows[letter].reach, rows[letter].marked)
        let longer = round.reach.map { Self.image($0, reach) }
        let past = round.reach.indices.map {
          Self.image(round.reach[$0], marked) | Self.image(round.marked[$0], reach)
        }
        for step in steps[letter][round.state] {
          let made = Round(
            state: step.target, isMarked: round.isMarked || step.isMarked, reach: longer,
            marked: past, before: next, letter: letter)
          if known[made.key] != nil { continue }
          known.insert(made.key, true)
          rounds.append(made)
          if rounds.count > Self.maxRounds { return nil }
          guard made.state == home, made.isMarked else { continue }
          let accepted = made.acceptedStarts
          if let stem = stems.first(where: { $0.states & accepted == 0 }) {
            return (rounds, (stem, made))
          }
        }
      }
      next += 1
    }
    return (rounds, nil)
  }

  private func names(_ letter: Int) -> [String] {
    atoms.indices.filter { letters[letter][$0] }.map { atoms[$0] }
  }

  private func word(_ stems: [Stem], _ last: Stem) -> [[String]] {
    var (letters, stem): ([[String]], Stem) = ([], last)
    while stem.letter >= 0 {
      letters.append(names(stem.letter))
      stem = stems[stem.before]
    }
    return letters.reversed()
  }

  private func word(_ rounds: [Round], _ last: Round) -> [[String]] {
    var letters = [names(last.letter)]
    var before = last.before
    while before >= 0 {
      letters.append(names(rounds[before].letter))
      before = rounds[before].before
    }
    return letters.reversed()
  }
}

extension InclusionSearch.Round {
  var key: Fingerprint128 {
    var accumulator = FingerprintAccumulator()
    accumulator.absorb(UInt64(state) << 1 | (isMarked ? 1 : 0))
    for row in reach + marked { accumulator.absorb(row) }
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
      let isRound = paths.indices.contains { place in
        let isReached = place == state || paths[state] >> UInt64(place) & 1 == 1
        let targets = marked[place]
        return isReached
          && paths.indices.contains { target in
            targets >> UInt64(target) & 1 == 1
              && (target == state || paths[target] >> UInt64(state) & 1 == 1)
          }
      }
      if isRound { starts |= 1 << UInt64(state) }
    }
    let rounds = starts
    for state in paths.indices where paths[state] & rounds != 0 { starts |= 1 << UInt64(state) }
    return starts
  }
}
