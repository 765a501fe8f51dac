public import NocturneKit

/// The knowledge about an application that PBFT's adversary needs.
public protocol AttackableApplication: ReplicatedApplication {
  /// Returns a well-formed but wrong state, which claims to be the state after `slot`.
  func falsify(_ state: S.State, asOf slot: UInt64) -> S.State
  /// The client that issued a command, for attacks that censor or favour clients.
  func client(of command: S.Command) -> NodeID?
  /// Whether a schedule may inject a command. Return false if it has a made-up signature.
  func isInjectable(_ command: S.Command, _ context: inout Context<S>) -> Bool
}

/// A node that may host a PBFT replica. Conforming provides PBFT's adversary for `run` and `check`.
///
/// The default implementations of `Forging` cover PBFT's messages. To cover the host's messages
/// too, implement a requirement and call ``ByzantineReplica`` from it.
public protocol PBFTNode: Forging where S == Application.S {
  associatedtype Application: AttackableApplication
  associatedtype Forgery = PBFTAttack<Self>

  /// The hosted replica; nil for other roles, such as clients.
  var consensus: PBFTReplica<Application>? { get set }
  /// The command that a message submits, if any.
  static func command(in message: S.Message) -> S.Command?
  /// The commands that a Byzantine primary may propose in each slot, from slot 1, under `check`.
  ///
  /// - Returns: Nil if there are too many to enumerate their batches.
  static func commandsBySlot(given observed: [S.Message]) -> [[S.Command]]?
}

extension PBFTNode where S.Command: LaneCommand {
  /// Assigns the k-th command of each lane to slot k.
  public static func commandsBySlot(given observed: [S.Message]) -> [[S.Command]]? {
    let commands = distinctCommands(in: observed)
    guard commands.count <= 16, commands.count(where: { $0.sequence == 1 }) <= 2 else { return nil }
    let last = commands.map { $0.sequence }.max() ?? 0
    return (0..<last).map { index in commands.filter { $0.sequence == index + 1 } }
  }
}

extension PBFTNode {
  static func distinctCommands(in observed: [S.Message]) -> [S.Command] {
    var commands: [S.Command] = []
    for command in observed.compactMap(command(in:)) where !commands.contains(command) {
      commands.append(command)
    }
    return commands
  }

  /// The hosted replica as a Byzantine node without colluders.
  public var adversary: ByzantineReplica<Application>? {
    consensus.map { ByzantineReplica($0, colluders: [NodeID(Int($0.id))]) }
  }

  public static func withBrokenSignature(_ message: S.Message) -> S.Message? {
    S.unwrap(message: message)?.withBrokenSignature.map(S.wrap(message:))
  }

  public func impersonations(of message: S.Message, as other: NodeID) -> [S.Message] {
    guard let adversary, let message = S.unwrap(message: message) else { return [] }
    return adversary.impersonate(other, in: message).map(S.wrap(message:))
  }

  public func signableMessages(given observed: [S.Message], _ context: inout Context<S>)
    -> [S.Message]
  {
    guard let adversary, let commands = Self.commandsBySlot(given: observed) else { return [] }
    return adversary.signableMessages(commands, &context).map(S.wrap(message:))
  }

  public func badlySignedMessages(given observed: [S.Message], _ context: inout Context<S>)
    -> [S.Message]
  {
    guard let adversary, let commands = Self.commandsBySlot(given: observed) else { return [] }
    return adversary.badlySignedMessages(commands, &context).map(S.wrap(message:))
  }

  public var reusesObservedSignatures: Bool { consensus != nil }

  public func canForge(from message: S.Message) -> Bool {
    guard let adversary, let message = S.unwrap(message: message) else { return false }
    return adversary.canReuseSignature(message)
  }

  public mutating func intercept(
    _ message: S.Message, given observed: [S.Message], _ context: inout Context<S>
  ) {
    guard var adversary, let message = S.unwrap(message: message) else { return }
    _ = adversary.collectVoteAndForge(message, Self.commandsBySlot(given: observed) ?? [], &context)
    consensus = adversary.replica
  }

  public static func certificateKind(of message: S.Message) -> UInt8? {
    S.unwrap(message: message)?.certificateKind
  }

  public func signedForInjection(_ message: S.Message, _ context: inout Context<S>) -> S.Message? {
    guard let adversary, let message = S.unwrap(message: message) else { return nil }
    return adversary.signAgain(message, &context).map(S.wrap(message:))
  }

  public func carriesRequest(_ message: S.Message, of nodes: NodeSet) -> Bool {
    guard let command = Self.command(in: message),
      let client = consensus?.application.client(of: command)
    else { return false }
    return nodes.contains(client)
  }
}

extension ViewStructure where N: PBFTNode {
  /// Describes PBFT's views to the model checker. `resendTimers` must not cause a view change.
  public static func pbft(_ cluster: Cluster<N>, resendTimers: [N.S.Timer] = []) -> ViewStructure {
    let replicaCount = cluster.members.count { $0.node.consensus != nil }
    return ViewStructure(
      view: { $0.consensus?.view },
      livenessPremise: {
        LivenessPremise(
          "the last view has a correct primary", correctNodes: [NodeID(Int($0) % replicaCount)])
      },
      resendTimers: ([N.S.wrap(timer: .resend)] + resendTimers).map { $0.label })
  }
}
