import NocturneCryptography
import NocturneDeterminism
import Testing

@Suite("Cost model")
struct CostModelTests {
  @Test("A tagged cost overrides the default cost, in either order")
  func precedence() throws {
    for costs in [
      [
        ("verify", CPUTime(nanoseconds: 10)), ("verify.cmd", CPUTime(nanoseconds: 70)),
        ("sign.a", CPUTime(nanoseconds: 64)),
      ],
      [
        ("verify.cmd", CPUTime(nanoseconds: 70)), ("sign.a", CPUTime(nanoseconds: 64)),
        ("verify", CPUTime(nanoseconds: 10)),
      ],
    ] {
      let list = try CostModel(costs)
      #expect(list.cost(of: .verify, Tag("cmd"), at: NodeID(0)) == CPUTime(nanoseconds: 70))
      #expect(list.cost(of: .verify, Tag("pp"), at: NodeID(0)) == CPUTime(nanoseconds: 10))
      #expect(list.cost(of: .sign, Tag("a"), at: NodeID(0)) == CPUTime(nanoseconds: 64))
      #expect(list.cost(of: .sign, Tag("cmd"), at: NodeID(0)) == .zero, "the default is 0")
      #expect(list.cost(of: .hash, Tag("cmd"), at: NodeID(0)) == .zero)
      #expect(!list.isFree)
    }
  }

  @Test("A tag can override the default cost with 0")
  func freeTag() throws {
    let list = try CostModel([("work", CPUTime(nanoseconds: 5)), ("work.fanout", .zero)])
    #expect(list.cost(of: .work, Tag("fanout"), at: NodeID(0)) == .zero)
    #expect(list.cost(of: .work, Tag("execute"), at: NodeID(0)) == CPUTime(nanoseconds: 5))
  }

  @Test("A model is free exactly if all its costs are 0")
  func freedom() throws {
    var list = try CostModel([("sign", .zero), ("work.fanout", .zero)])
    #expect(list.isFree)
    #expect(CostModel().isFree)
    list.setCost(.sign, to: CPUTime(nanoseconds: 1))
    #expect(!list.isFree)
    #expect(list.cost(of: .sign, Tag("a"), at: NodeID(0)) == CPUTime(nanoseconds: 1))
    list.setCost(.sign, to: .zero)
    #expect(list.isFree)
    #expect(list.entries.count == 2, "setting a cost again replaces it")
  }

  @Test(
    "An invalid cost name is rejected",
    arguments: [
      ("", CostNameError.unknownOperation("")), (".a", .unknownOperation(".a")),
      ("signs", .unknownOperation("signs")), ("Sign", .unknownOperation("Sign")),
      ("sign.", .badTag("sign.")), ("sign.ninechars", .badTag("sign.ninechars")),
      ("work.a b", .badTag("work.a b")), ("work.é", .badTag("work.é")),
    ])
  func badNames(name: String, error: CostNameError) {
    #expect(throws: error) { try CostModel([(name, CPUTime(nanoseconds: 1))]) }
  }

  @Test("A duplicate cost is rejected")
  func duplicates() {
    #expect(throws: CostNameError.duplicate("sign.a")) {
      try CostModel([
        ("sign.a", CPUTime(nanoseconds: 1)), ("sign.b", CPUTime(nanoseconds: 1)),
        ("sign.a", CPUTime(nanoseconds: 1)),
      ])
    }
    #expect(throws: CostNameError.duplicate("sign")) {
      try CostModel([("sign", CPUTime(nanoseconds: 1)), ("sign", CPUTime(nanoseconds: 2))])
    }
  }

  @Test("The error lists the valid operations")
  func errorText() {
    #expect(
      CostNameError.unknownOperation("sing.a").description
        == "'sing.a' names no operation; the operations are sign, verify, hash, work")
  }
}
