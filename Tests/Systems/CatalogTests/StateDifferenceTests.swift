import NocturneDeterminism
import NocturneOutcomes
import NocturneTestScale
import Testing

@testable import NocturneRegistration

@Suite("State differences")
struct StateDifferenceTests {
  private enum Mood: Equatable {
    case calm
    case busy(with: UInt64, since: UInt64)
  }

  private struct Inner: Equatable {
    var number: UInt64 = 0
    var mood = Mood.calm
    var due: UInt64?
  }

  private struct State: Equatable {
    var round: UInt64 = 0
    var pair = (0 as UInt64, UInt64(0))
    var inner = Inner()
    var slots = [Inner(), Inner()]

    static func == (one: State, other: State) -> Bool {
      one.round == other.round && one.pair == other.pair && one.inner == other.inner
        && one.slots == other.slots
    }
  }

  private enum Role {
    case replica(State)
    case client(UInt64)
  }

  private static func changes(_ change: (inout State) -> Void) -> [StateChange] {
    var after = State()
    after.slots = (0..<5).map { Inner(number: $0) }
    let before = after
    change(&after)
    return StateDifference.changedFields(Role.replica(before), Role.replica(after))
  }

  private static func lines(_ changes: [StateChange]) -> [String] {
    changes.map { "\($0.path): \($0.before ?? "-") → \($0.after ?? "-")" }
  }

  @Test("Changed fields are named by path, and equal fields are omitted")
  func fields() {
    #expect(Self.changes { _ in } == [])
    let changes = Self.changes {
      $0.round = 4
      $0.pair.1 = 7
      $0.inner.due = 3
      $0.slots[2].number = 9
    }
    #expect(
      Self.lines(changes) == [
        "round: 0 → 4", "pair.1: 0 → 7", "inner.due: nil → 3", "slots[2].number: 2 → 9",
      ])
  }

  @Test("A new element or another enum case is one change")
  func shapes() {
    #expect(
      Self.lines(Self.changes { $0.inner.mood = .busy(with: 1, since: 2) })
        == ["inner.mood: calm → {busy: {with: 1, since: 2}}"])
    #expect(
      Self.lines(Self.changes { $0.slots.append(Inner(number: 8)) })
        == ["slots[5]: - → {number: 8, mood: calm, due: nil}"])
    #expect(
      Self.lines(StateDifference.changedFields(Role.client(1), Role.replica(State()))).first?
        .hasPrefix(": {client: 1} → {replica: {round: 0, ") == true)
  }

  @Test("A shifted list reports its added and removed elements")
  func moved() {
    let changes = Self.changes {
      $0.slots.removeFirst(2)
      $0.slots.insert(Inner(number: 9), at: 1)
    }
    #expect(
      Self.lines(changes) == [
        "slots[0]: {number: 0, mood: calm, due: nil} → -",
        "slots[1]: {number: 1, mood: calm, due: nil} → -",
        "slots[1]: - → {number: 9, mood: calm, due: nil}",
      ])
    #expect(
      Self.lines(Self.changes { $0.slots.swapAt(1, 3) })
        == ["slots[1].number: 1 → 3", "slots[3].number: 3 → 1"])
  }

  @Test("Long values are truncated")
  func cut() {
    let after = (0..<1_000).map { Inner(number: $0) }
    let changes = StateDifference.changedFields([after[0]], after)
    #expect(changes.map(\.path) == (1..<1_000).map { "[\($0)]" })
    #expect(NodeStatePrinter.singleLineText(of: after).utf8.count < 200)
    #expect(NodeStatePrinter.singleLineText(of: after).hasSuffix(", …]"))
  }

  @Test("A map's entries are named by key, without the fields of its storage")
  func maps() {
    var before = (round: 0, votes: OrderedMap<UInt64, Inner>())
    before.votes[5] = Inner()
    before.votes[7] = Inner()
    var after = before
    after.votes[5] = nil
    after.votes[7] = Inner(number: 1)
    after.votes[9] = Inner()
    let changes = StateDifference.changedFields(before, after)
    #expect(changes.map(\.path) == ["votes[7].number", "votes[9]", "votes[5]"])
    #expect(NodeStatePrinter.singleLineText(of: after.votes).hasPrefix("{7: {number: 1,"))
  }

  // MARK: Against every leaf, compared one by one

  /// The leaves of a state with their paths.
  private static func leaves(_ state: State) -> [(path: String, text: String)] {
    var leaves = [("round", "\(state.round)"), ("pair.0", "\(state.pair.0)")]
    leaves.append(("pair.1", "\(state.pair.1)"))
    let inners = [("inner", state.inner)] + state.slots.enumerated().map { ("slots[\($0)]", $1) }
    for (path, inner) in inners {
      leaves.append((path + ".number", "\(inner.number)"))
      leaves.append((path + ".due", inner.due.map { "\($0)" } ?? "nil"))
      switch inner.mood {
      case .calm: leaves.append((path + ".mood", "calm"))
      case .busy(let thing, let since):
        leaves.append((path + ".mood.busy.with", "\(thing)"))
        leaves.append((path + ".mood.busy.since", "\(since)"))
      }
    }
    return leaves
  }

  private static func state(_ stream: inout RandomStream) -> State {
    func inner() -> Inner {
      Inner(
        number: stream.randomBelow(3),
        mood: stream.randomBelow(2) == 0 ? .calm : .busy(with: stream.randomBelow(2), since: 1),
        due: stream.randomBelow(2) == 0 ? nil : stream.randomBelow(2))
    }
    return State(
      round: stream.randomBelow(2), pair: (stream.randomBelow(2), stream.randomBelow(2)),
      inner: inner(),
      slots: [inner(), inner()])
  }

  @Test(
    "Changes are at or above the leaves that differ, and only there",
    arguments: UInt64(1)...TestScale.count(40, quick: 6))
  func everyLeaf(seed: UInt64) {
    var stream = RandomStream(seed: seed, name: "test", index: 0)
    for _ in 0..<25 {
      let before = Self.state(&stream)
      let after = Self.state(&stream)
      let old = Self.leaves(before)
      let new = Self.leaves(after)
      let differing =
        new.filter { leaf in !old.contains { $0 == leaf } }
        + old.filter { leaf in !new.contains { $0.path == leaf.path } }
      let changes = StateDifference.changedFields(Role.replica(before), Role.replica(after))
      for leaf in differing {
        #expect(
          changes.contains { leaf.path == $0.path || leaf.path.hasPrefix($0.path + ".") }, "\(leaf)"
        )
      }
      for change in changes {
        #expect(
          differing.contains { $0.path == change.path || $0.path.hasPrefix(change.path + ".") },
          "\(change)")
      }
    }
  }
}
