import NocturneKit
import NocturnePBFT

/// A host without clients. Its replicas order the items 1 to 12, one at a time.
///
/// Only replicas 0 and 1 start with the items' data. The others must pull it before they vote or
/// execute, as the nodes of a gossip network would.
enum Toy: PBFTSystem {
  typealias Timer = PBFTTimer
  typealias Record = PBFTRecord<Toy>

  static let itemCount: UInt64 = 12

  @Canonical
  struct Command: PBFTCommand { let item: UInt64 }

  @Canonical
  struct State: Canonical {
    var nextItem: UInt64 = 1
    var sumOfTimes: UInt64 = 0
  }

  @Canonical @Labelled
  enum Gossip: Labelled {
    case pull(item: UInt64)
    case push(item: UInt64)
  }

  @Flattened
  enum Message: Labelled {
    case gossip(Gossip)
    case consensus(PBFTMessage<Toy>)
  }

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case decided(slot: UInt64, batch: Digest)
    case executed(slot: UInt64, execution: Digest)
    case finished(replica: NodeID)
  }

  static func wrap(message: PBFTMessage<Toy>) -> Message { .consensus(message) }

  static func unwrap(message: Message) -> PBFTMessage<Toy>? {
    if case .consensus(let message) = message { message } else { nil }
  }
}

@Canonical
struct ToyApplication: AttackableApplication {
  typealias S = Toy

  var state = Toy.State()
  var pulled: [UInt64] = []
  var proposedItem: UInt64 = 0
  var timedItem: UInt64 = 0

  var isFinished: Bool { state.nextItem > Toy.itemCount }
  var hasPendingCommands: Bool { !isFinished && proposedItem != state.nextItem }
  var backlog: Backlog { isFinished ? .empty : timedItem == state.nextItem ? .timed : .untimed }

  mutating func takeCommands(byteLimit: Int, _ context: inout Context<Toy>) -> [(
    hash: Digest, command: Toy.Command
  )] {
    proposedItem = state.nextItem
    let command = Toy.Command(item: proposedItem)
    return [(command.digest(&context), command)]
  }

  mutating func didStartRequestTimer() { timedItem = state.nextItem }
  mutating func didEnterView(_ status: ReplicaStatus, _ context: inout Context<Toy>) {
    proposedItem = 0
  }

  func validate(_ batch: Batch<Toy>, isFresh: Bool, _ context: inout Context<Toy>) -> Validation {
    if batch.commands.contains(where: { $0.item > Toy.itemCount }) { return .reject }
    return canExecute(batch, &context) ? .accept : .wait
  }

  func canExecute(_ batch: Batch<Toy>, _ context: inout Context<Toy>) -> Bool {
    guard context.me.index > 1,
      let missing = batch.commands.first(where: { !pulled.contains($0.item) })
    else { return true }
    context.broadcast(.gossip(.pull(item: missing.item)), to: NodeSet(0..<2))
    return false
  }

  mutating func execute(
    _ batch: Batch<Toy>, hashes: [Digest], _ status: ReplicaStatus, _ context: inout Context<Toy>
  ) -> (outcomes: [Digest], state: Digest) {
    for command in batch.commands where command.item == state.nextItem { state.nextItem += 1 }
    state.sumOfTimes &+= batch.time
    return (hashes, context.hash(state, Tag("toy")))
  }

  func digest(of state: Toy.State, _ context: inout Context<Toy>) -> Digest? {
    context.hash(state, Tag("toy"))
  }
  mutating func install(_ snapshot: Snapshot<Toy>, _ status: ReplicaStatus) {
    state = snapshot.state
  }

  func observe(_ event: PBFTEvent, _ log: ExecutionLog<Toy>, _ context: inout Context<Toy>) {
    switch event {
    case .decided(let slot, let batch): context.observe(.decided(slot: slot, batch: batch))
    case .executed(let slot, let digest): context.observe(.executed(slot: slot, execution: digest))
    case .height where isFinished: context.observe(.finished(replica: context.me))
    default: break
    }
  }

  func falsify(_ state: Toy.State, asOf slot: UInt64) -> Toy.State {
    Toy.State(nextItem: state.nextItem, sumOfTimes: state.sumOfTimes &+ 1)
  }
  func client(of command: Toy.Command) -> NodeID? { nil }
  func isInjectable(_ command: Toy.Command, _ context: inout Context<Toy>) -> Bool { true }
}

@Canonical
struct ToyNode: PBFTNode {
  typealias S = Toy

  var consensus: PBFTReplica<ToyApplication>?

  mutating func step(_ input: Input<Toy>, _ context: inout Context<Toy>) {
    switch input {
    case .received(.gossip(.pull(let item)), let sender):
      context.send(.gossip(.push(item: item)), to: sender)
    case .received(.gossip(.push(let item)), _):
      consensus?.application.pulled.append(item)
      consensus?.resume(&context)
    default: consensus?.step(input, &context)
    }
    consensus?.updateRequestTimer(&context)
    consensus?.propose(&context)
  }

  static func command(in message: Toy.Message) -> Toy.Command? { nil }
}

extension SystemEntry {
  static var toy: SystemEntry {
    var schema = SystemSchema(name: "toy", about: "Orders twelve items")
    schema.groups = [.init("replica", "replicas", count: .replicas)]
    schema.mutants = PBFTMutant.allCases.map { .init($0.name, breaks: "") }
    schema.addPBFT()
    let behaviours = BehaviourDefinition<ToyNode>.all + BehaviourDefinition.pbft { $0 }
    let blueprint = Blueprint<ToyNode>(properties: [], behaviours: behaviours) { scenario, crypto in
      let keys = (0..<scenario.cluster.replicas).map {
        crypto.makeKey(role: "replica", index: UInt32($0))
      }
      let configuration = PBFTConfiguration(scenario, keys: keys.map(crypto.publicKey))
      return Cluster(
        keys.enumerated().map { index, key in
          let replica = PBFTReplica(configuration, id: UInt16(index), application: ToyApplication())
          return .init(
            group: "replica", index: index, node: ToyNode(consensus: replica), key: key,
            stores: PBFTConfiguration.stores)
        })
    }
    return SystemEntry(schema, blueprint.withProjection(DirectProjection<Toy.Fact>.self))
  }
}

extension Toy {
  static func wrap(timer: PBFTTimer) -> Timer { timer }
  static func unwrap(timer: Timer) -> PBFTTimer? { timer }
}
