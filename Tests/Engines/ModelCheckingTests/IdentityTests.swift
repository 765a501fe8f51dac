import NocturneDeterminism
import NocturneTemporalLogic
import Testing

@testable import NocturneModelChecking

/// Wraps a system so that its fingerprints collide.
struct CollidingSystem: TransitionSystem {
  var base: RandomSystem
  /// The number of distinct fingerprints.
  let fingerprints: UInt64

  var width: Int { base.width }
  var actions: [String] { base.actions }
  var propositions: [String] { base.propositions }

  mutating func appendInitialStates(to buffer: inout SuccessorBuffer) {
    base.appendInitialStates(to: &buffer)
  }

  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    base.appendSuccessors(of: row, to: &buffer)
  }

  mutating func truePropositions(in row: Span<UInt32>) -> UInt64 { base.truePropositions(in: row) }

  mutating func fingerprint(of row: Span<UInt32>) -> UInt64 {
    UInt64(row[0]) % fingerprints &* 0x9E37_79B9_7F4A_7C15
  }
}

@Suite("State identity")
struct IdentityTests {
  static func options(_ identity: SearchOptions.StateComparison) -> SearchOptions {
    var options = SearchOptions()
    options.stateComparison = identity
    options.stopsAtViolation = false
    return options
  }

  @Test("Fingerprint collisions lose states, but exact comparison does not")
  func collisions() throws {
    for fingerprints: UInt64 in [1, 3, 7] {
      let system = CollidingSystem(
        base: RandomSystem(seed: 8, states: 500, branching: 6), fingerprints: fingerprints)
      let right = try ModelChecker(system.base).explore([], Self.options(.fingerprint64)).counts
      let lossy = try ModelChecker(system).explore([], Self.options(.fingerprint64))
      #expect(lossy.counts.distinct <= Int(fingerprints) && right.distinct > 100)
      let exact = try ModelChecker(system).explore([], Self.options(.exact))
      #expect(exact.counts.distinct == right.distinct)
      #expect(exact.counts.generated == right.generated && exact.counts.depth == right.depth)
      #expect(exact.collisionProbability == "0" && exact.fingerprintBits == nil)
    }
  }

  @Test("Visited tables keep their entries as they grow")
  func tables() {
    let narrow = FingerprintTable<UInt64>(width: 1)
    let wide = FingerprintTable<Fingerprint128>(width: 1)
    let rows = ExactStateTable(width: 1)
    for round in 0..<2 {
      for number in UInt32(0)..<20_000 {
        let row = [number]
        let key = mix64(UInt64(number) + 1)
        let pair = Fingerprint128(high: 7, low: key)
        let isNew = round == 0
        #expect(narrow.insert(key, row.span) == isNew)
        #expect(wide.insert(pair, row.span) == isNew)
        #expect(rows.insert(key & ~0xFFF, row.span) == isNew)
      }
    }
    #expect(narrow.count == 20_000 && wide.count == 20_000 && rows.count == 20_000)
    #expect(narrow.bytes <= 15 * 20_000 && wide.bytes <= 30 * 20_000)
  }

  @Test("Symmetry reduction explores one state per orbit, and reports real paths")
  func symmetry() throws {
    for seed in UInt64(1)...40 {
      var program = RandomProgram(seed: seed, isSymmetric: true)
      let full = ReferenceSearch(program, [], stopsAtViolation: false)
      let orbits = Self.orbits(&program)
      var options = SearchOptions()
      options.checksDeadlock = false
      options.usesSymmetry = true
      let target = [StateProperty.sometimes("all at 1", PropositionalFormula(all: 2))]
      let less = try ModelChecker(program).explore(target, options)
      #expect(less.counts.distinct == orbits, "seed \(seed)")
      #expect(less.counts.depth == full.counts.depth, "seed \(seed)")
      guard let path = less.properties[0].path else { continue }
      var row = path.initial
      for step in path.steps {
        #expect(ReferenceSearch.steps(of: row, &program).contains { $0.row == step.row })
        row = step.row
      }
    }
  }

  /// Returns the number of distinct canonical forms of the reachable states.
  private static func orbits(_ program: inout RandomProgram) -> Int {
    var seen: [[UInt32]: Bool] = [:]
    var orbits: [[UInt32]: Bool] = [:]
    var waiting = ReferenceSearch.initial(&program).map(\.row)
    while let row = waiting.popLast() {
      if seen.updateValue(true, forKey: row) != nil { continue }
      var canonical = row
      var draft = canonical.mutableSpan
      program.canonicalise(&draft)
      orbits[canonical] = true
      waiting += ReferenceSearch.steps(of: row, &program).map(\.row)
    }
    return orbits.count
  }
}
