import NocturneDeterminism
import NocturneOutcomes
import Testing

@testable import NocturneReporting
@testable import NocturneTraces

@Suite("The whiteboard of a failure")
struct WhiteboardTests {
  /// Random actions of four nodes. Some learn of an earlier action of another node.
  private func actions(seed: UInt64) -> [Action] {
    var random = RandomStream(seed: seed, name: "actions", index: 0)
    let views = 1 + random.randomBelow(4)
    return (0..<60).map { (index: UInt64) in
      var action = Action(
        node: "replica \(random.randomBelow(4))", step: index,
        position: Position(view: UInt32(random.randomBelow(views))),
        weight: random.randomBelow(4) == 0 ? .minor : .plain, text: "\(random.randomBelow(2))")
      if index > 0, random.randomBelow(2) == 0 { action.causes = [Int(random.randomBelow(index))] }
      return action
    }
  }

  @Test(
    "Each action stands once, and after all that happen before it",
    arguments: 1...40 as ClosedRange<UInt64>)
  func order(seed: UInt64) {
    let actions = actions(seed: seed)
    let entries = RowOrder.entries(of: actions, lowest: .plain, hasViewZero: true)
    let shown = entries.flatMap(\.actions).map(\.step)
    #expect(shown.sorted() == actions.filter { $0.weight == .plain }.map(\.step))
    #expect(entries.count < shown.count, "some nodes share an entry")
    var pasts: [Set<Int>] = []
    for (index, action) in actions.enumerated() {
      let direct = action.causes + (0..<index).filter { actions[$0].node == action.node }
      pasts.append(Set(direct + direct.flatMap { pasts[$0] }))
    }
    func line(_ index: Int) -> Int? {
      entries.firstIndex { $0.actions.contains { $0.step == index } }
    }
    for index in actions.indices {
      guard let own = line(index) else { continue }
      #expect(pasts[index].compactMap(line).allSatisfy { $0 < own }, "action \(index)")
    }
  }

  @Test("Hashes get names, and times and extreme numbers stay")
  func names() {
    let names = ShortNames([])
    let hash = String(repeating: "9f3a", count: 16)
    let spoiled = hash.dropLast() + "b"
    let text = "\(hash) \(spoiled) \(hash.prefix(12)) 1500000 18446744073709551615"
    #expect(names.shortening(text, naming: 3) == "A3 B3 A3 1500000 18446744073709551615")
  }
}
