import NocturneDeterminism
import Testing

@testable import NocturneRunner

@Suite("Delta debugging")
struct DeltaDebuggingTests {
  /// Counts the attempts.
  private final class Tries {
    var count = 0
  }

  private static func minimise(
    _ count: Int, needing needed: Set<Int>, tries: Tries = Tries(), budget: Int = .max
  ) -> [Int] {
    DeltaDebugging.minimise(Array(0..<count), canContinue: { tries.count < budget }) { items in
      tries.count += 1
      return needed.isSubset(of: items) ? items : nil
    }
  }

  @Test("Exactly the needed items remain, in order", arguments: UInt64(1)...30)
  func minimal(seed: UInt64) {
    var stream = RandomStream(seed: seed, name: "test", index: 0)
    let count = Int(stream.randomBelow(200))
    let needed = Set(
      (0..<stream.randomBelow(9)).map { _ in Int(stream.randomBelow(UInt64(count + 1))) }
    )
    .filter { $0 < count }
    let tries = Tries()
    #expect(Self.minimise(count, needing: needed, tries: tries) == needed.sorted())
    #expect(tries.count <= 4 * count + 20)
  }

  @Test("Dependent items are removed together")
  func dependent() {
    // Each even item needs the odd item before it.
    let left = DeltaDebugging.minimise(Array(0..<40), canContinue: { true }) { items in
      items.contains(17) && items.allSatisfy { $0 % 2 == 1 || $0 == 0 || items.contains($0 - 1) }
        ? items : nil
    }
    #expect(left == [17])
  }

  @Test("An attempt may return a shorter list")
  func shorter() {
    let left = DeltaDebugging.minimise(Array(0..<100), canContinue: { true }) { items in
      items.contains(3) ? items.filter { $0 < 10 } : nil
    }
    #expect(left == [3])
  }

  @Test("An exhausted budget returns the best list so far")
  func budget() {
    for budget in [0, 1, 5, 20] {
      let tries = Tries()
      let left = Self.minimise(64, needing: [60], tries: tries, budget: budget)
      #expect(tries.count <= budget)
      #expect(left.contains(60))
      #expect((left.count < 64) == (budget > 1))
    }
    #expect(Self.minimise(0, needing: []) == [])
  }
}
