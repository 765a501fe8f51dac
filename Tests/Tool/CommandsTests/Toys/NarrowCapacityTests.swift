import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("The capacity of a server that is slow under a low load")
struct NarrowCapacityTests {
  fileprivate enum Batching: ClientSystem {
    typealias Timer = ClientTimer
    typealias Fact = Toy.Fact

    @Canonical @Labelled enum Message: Labelled {
      case request(id: UInt64)
      case reply(id: UInt64)
    }
  }

  /// It answers twenty requests at once in 40 ms, and waits 200 ms for a batch to fill.
  @Canonical fileprivate struct Batcher: ToyNode {
    typealias S = Batching

    var clients: [NodeID] = []
    var requests: [UInt64] = []

    mutating func receive(_ message: S.Message, from sender: NodeID, _ context: inout Context<S>) {
      guard case .request(let id) = message else { return }
      clients.append(sender)
      requests.append(id)
      if requests.count == 1 { context.setTimer(.due, after: .milliseconds(200)) }
      if requests.count == 20 { fire(.due, &context) }
    }

    mutating func fire(_ timer: ClientTimer, _ context: inout Context<S>) {
      context.cancelTimer(.due)
      context.work(.milliseconds(40))
      for (client, id) in zip(clients, requests) { context.send(.reply(id: id), to: client) }
      self = Self()
    }
  }

  @Canonical fileprivate struct Reads: Workload {
    static let requestKinds = ["read"]

    func makeMessage(for request: ClientRequest, _: inout Context<Batching>) -> Batching.Message {
      .request(id: request.id)
    }

    func readReply(_ message: Batching.Message, from sender: NodeID, _: inout Context<Batching>)
      -> ClientReply<Int>?
    {
      guard case .reply(let id) = message else { return nil }
      return ClientReply(request: id, replica: sender, result: 0)
    }

    func didAccept(_ result: Int, for request: UInt64, _ context: inout Context<Batching>) {}
  }

  @Test(
    "The search looks between loads that have missed, and names the lanes if they are too few",
    .needsFullScale)
  func narrowBand() throws {
    let system = SystemEntry(
      replicated: "batcher", about: "", faultModel: .crash, replica: { _, _ in Batcher() },
      workload: { _, _ in Reads() })
    let bench = try Workbench(
      system,
      """
      n: 1
      links: {default: {delay: 1 ms}}
      duration: 2 s
      clients: {lanes: 200, load: {pattern: poisson, rate: 150/s}}
      expect: {reply.p90: at most 95 ms}
      parameters: {congestionControl: false}
      """)
    let found = try bench.expect(.met, "capacity", "--seeds", "1..2", "--jobs", "1")
    let rate = try #require(found.values(at: "cases.0.perSecondMilli").first?.number)
    #expect((350_001..<500_000).contains(rate))
    let few = bench.answer([
      "capacity", bench.scenario, "--seeds", "1..2", "--set", "clients.lanes=4",
    ])
    // The answer says how many lanes would meet the bound.
    #expect(few.exit == .unmet && few.output.contains(/lanes=\d+, \d+\/s/))
  }
}
