import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic

extension ToyNode: Forging {
  /// Numbers above a thousand are badly signed.
  static func withBrokenSignature(_ message: ToyMessage) -> ToyMessage? {
    message.number == 0 ? nil : ToyMessage(message.number + 1_000)
  }

  /// Message 12 impersonating node 3 is 312.
  func impersonations(of message: ToyMessage, as other: NodeID) -> [ToyMessage] {
    [ToyMessage(UInt64(other.index) * 100 + message.number)]
  }

  /// Message 7 carries a request of node 3.
  func carriesRequest(_ message: ToyMessage, of nodes: NodeSet) -> Bool {
    message.number == 7 && nodes.contains(NodeID(3))
  }

  func signableMessages(given _: [S.Message], _: inout Context<S>) -> [S.Message] { [] }
}

/// The Byzantine behaviours of a toy node, and their time window.
struct ToyAttack {
  var node: Int
  var acts: [Behaviour<ToyNode>.Attack]
  var from: UInt64 = 0
  var until: UInt64 = .max
}

/// Runs toy nodes, some of them Byzantine. Behaviours are numbered in the order given.
func simulate(
  _ nodes: [ToyNode], attacks: [ToyAttack], coalitions: [NodeSet]? = nil,
  properties: [Property<ToyFact>] = [],
  _ change: (inout SimulationPlan) -> Void = { _ in }
) -> Outcome<NocturneFaults.ByzantineWrapper<ToyNode>> {
  var plan = SimulationPlan(seed: 1)
  plan.profiles = [LinkProfile(delay: .constantDelay(Ticks(10)))]
  plan.captured = 1..<10_000
  plan.faults.coalitions = coalitions ?? attacks.map { NodeSet($0.node) }
  var number = 0
  var behaviours: [[Behaviour<ToyNode>]] = nodes.map { _ in [] }
  for attack in attacks {
    for act in attack.acts {
      behaviours[attack.node].append(
        Behaviour(
          act, number: BehaviourSet(number), from: Ticks(attack.from), until: Ticks(attack.until)))
      plan.behaviours.append("b\(number)")
      number += 1
    }
  }
  change(&plan)
  let faults = plan.faults
  let cluster = Cluster(toys: nodes).map { node, toy in
    let acts = behaviours[Int(node.index)]
    return NocturneFaults.ByzantineWrapper(
      toy, behaviours: acts, colluders: acts.isEmpty ? [] : faults.colluders(of: node))
  }
  do {
    return try run(cluster, plan, properties: properties)
  } catch {
    preconditionFailure("\(error)")
  }
}

extension Outcome where N == NocturneFaults.ByzantineWrapper<ToyNode> {
  /// Returns a node's inputs since its last start.
  func log(_ node: Int) -> [String] { nodes[node].node.log }

  /// Returns the numbers of the messages that a node received, in order.
  func received(_ node: Int) -> [UInt64] { nodes[node].node.received }

  /// The counts of a behaviour, by number.
  func attacks(_ number: Int) -> FaultCount {
    guard let record = record.faults.first(where: { $0.kind == "b\(number)" }) else {
      return FaultCount()
    }
    return FaultCount(record.requested, record.injected, record.effective)
  }
}
