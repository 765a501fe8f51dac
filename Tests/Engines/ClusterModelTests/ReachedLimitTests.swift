import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import Testing

private enum Timeouts: System {
  typealias Message = NoTimerOrRecord
  typealias Timer = Timeout
  typealias Record = NoTimerOrRecord
  typealias Fact = NoTimerOrRecord
}

private struct Timeout: Labelled {
  static let labels = ["TIMEOUT"]
  var label: UInt8 { 0 }

  func encode(into writer: inout CanonicalWriter) {}
  init() {}
  init(decoding reader: inout CanonicalReader) {}
}

private struct WaitingNode: Node {
  typealias S = Timeouts

  mutating func step(_ input: Input<Timeouts>, _ context: inout Context<Timeouts>) {
    context.setTimer(Timeout(), after: .seconds(1))
  }

  func encode(into writer: inout CanonicalWriter) {}
  init() {}
  init(decoding reader: inout CanonicalReader) {}
}

@Suite("Limits that withhold a step")
struct ReachedLimitTests {
  @Test("A timer that the view bound stops in a reduced search is reported")
  func reducedSearch() throws {
    var bounds = ClusterBounds(network: .bag)
    bounds.views = 1
    let setting = ClusterSetting(
      Cluster([.init(group: "node", index: 0, node: WaitingNode())]),
      CryptoProvider(mode: .ideal, seed: 0), bounds
    ) { "\($0)" }
    let system = ClusterSystem(setting)
    var reduced = try #require(system.compound)
    let start = try StatePath(replaying: [], from: 0, on: &reduced).initial
    #expect(system.record.limits == [])
    var buffer = SuccessorBuffer(width: reduced.width)
    reduced.appendSuccessors(of: start.span, to: &buffer)
    #expect(system.record.limits == [ReachedLimit(.views)])
  }
}
