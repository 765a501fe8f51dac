import NocturneKit
import Testing

@Suite("Catching up")
struct CatchUpTests {
  private func turn(_ catchUp: inout CatchUp<UInt64>) -> UInt16? {
    catchUp.takeTurn { $0 > 5 }?.peer.index
  }

  /// Returns the number of ticks until the node gives up on its peer.
  private func wait(_ catchUp: inout CatchUp<UInt64>) -> Int {
    var ticks = 0
    while catchUp.peer != nil {
      catchUp.tick()
      ticks += 1
    }
    return ticks
  }

  @Test("One peer is asked at a time, and two that keep offering do not starve a third")
  func turns() {
    var catchUp = CatchUp<UInt64>()
    catchUp.record(9, from: NodeID(2))
    catchUp.record(5, from: NodeID(3))
    var asked: [UInt16?] = []
    for _ in 0..<4 {
      for peer in 0...1 { catchUp.record(.max, from: NodeID(peer)) }
      asked += [turn(&catchUp), turn(&catchUp)]
      _ = wait(&catchUp)
    }
    #expect(asked == [0, nil, 1, nil, 2, nil, 0, nil])
  }

  @Test("The wait grows after late pages but not after lost ones, and shrinks after fast ones")
  func backOff() {
    var catchUp = CatchUp<UInt64>()
    let waits = ["lost", "late", "late", "lost", "fast", "lost"].enumerated().map { peer, page in
      catchUp.record(9, from: NodeID(peer))
      _ = turn(&catchUp)
      let ticks = page == "fast" ? 0 : wait(&catchUp)
      if page != "lost" { catchUp.didReceivePage(from: NodeID(peer)) }
      return ticks
    }
    #expect(waits == [2, 2, 4, 8, 0, 4])
  }
}
