import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import Testing

/// A node writes a record, and tosses a coin if it finds the record after a restart.
private enum Toss: System {
  typealias Message = NoTimerOrRecord
  typealias Timer = NoTimerOrRecord
  typealias Record = Line
  typealias Fact = NoTimerOrRecord
}

private struct Line: Labelled {
  static let labels = ["LINE"]
  var label: UInt8 { 0 }

  func encode(into writer: inout CanonicalWriter) { writer.put(UInt8(0)) }
  init() {}
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    _ = try reader.take(UInt8.self)
  }
}

private struct Tosser: Node {
  typealias S = Toss
  var side: UInt8 = 0

  mutating func step(_ input: Input<Toss>, _ context: inout Context<Toss>) {
    guard case .start(let durable) = input else { return }
    if durable.isEmpty {
      _ = context.write(Line(), to: StoreID(0))
    } else {
      side = UInt8(context.choose(2) + 1)
    }
  }

  func encode(into writer: inout CanonicalWriter) { writer.put(side) }
  init() {}
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) { side = try reader.take() }
}

@Suite("Nondeterministic choices after a crash")
struct ChoiceAfterCrashTests {
  @Test(
    "A path found in compound steps replays with the same choice", arguments: 1...2)
  func choice(side: UInt8) throws {
    var bounds = ClusterBounds(network: .bag)
    bounds.crashes = 1
    bounds.restarts = 1
    var setting = ClusterSetting(
      Cluster([.init(group: "node", index: 0, node: Tosser(), stores: ["log"])]),
      CryptoProvider(mode: .ideal, seed: 0), bounds
    ) { "\($0)" }
    setting.propositions = [.init("shown") { _, node in node.side == side }]
    setting.modelProperties = [ModelProperty("Shown", .sometimes, "shown", about: "the side")]
    var model = ClusterSystem(setting)
    let both = try CompoundClusterTests.Comparison(model)
    both.expectAgreement()
    let last = try #require(both.compound["Shown"]?.path?.steps.last)
    #expect(model.truePropositions(in: last.row.span) & 1 == 1)
  }
}
