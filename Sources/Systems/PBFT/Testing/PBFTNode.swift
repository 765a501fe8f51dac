import NocturneKit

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
  var consensus: PBFTReplica<Application>? { get }
  /// The command that a message submits, if any.
  static func command(in message: S.Message) -> S.Command?
  /// Adds the host's own messages to those that a Byzantine replica may send under `check`.
  ///
  /// By default it adds none, and reports that as an omission.
  func addHostMessages(to list: inout ForgeryEnumeration<Application>, _ context: inout Context<S>)
}

extension PBFTNode {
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

  /// The replica's votes for each observed proposal.
  public func signableMessages(given observed: [S.Message], _ context: inout Context<S>)
    -> [S.Message]
  {
    guard let adversary else { return [] }
    let proposals = observed.compactMap { S.unwrap(message: $0)?.supportedProposal }
    return proposals.distinct().flatMap { body in
      [.prepare, .commit].map { S.wrap(message: adversary.signVote($0, for: body, &context)) }
    }
  }

  public func forgeries(from knowledge: AdversaryKnowledge<S>, _ context: inout Context<S>)
    -> Forgeries<S>?
  {
    replicaForgeries(from: knowledge, adding: [], &context)
  }

  /// The forgeries of the hosted replica, which may also propose `commands`; nil for other roles.
  public func replicaForgeries(
    from knowledge: AdversaryKnowledge<S>, adding commands: [S.Command], _ context: inout Context<S>
  ) -> Forgeries<S>? {
    guard let consensus else { return nil }
    let commands = commands + knowledge.messages.compactMap(Self.command(in:))
    var list = ForgeryEnumeration(consensus, knowledge, commands: commands, &context)
    addHostMessages(to: &list, &context)
    var forgeries = list.forgeries
    forgeries.messages = forgeries.messages.distinct()
    forgeries.badlySigned = forgeries.badlySigned.distinct()
    return forgeries
  }

  public func addHostMessages(
    to list: inout ForgeryEnumeration<Application>, _ context: inout Context<S>
  ) {
    list.forgeries.omission = "the adversary forges only the messages of PBFT"
  }

  public func signedForInjection(
    _ message: S.Message, given observed: [S.Message], _ context: inout Context<S>
  ) -> S.Message? {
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
    ViewStructure(
      view: { $0.consensus?.view },
      resendTimers: ([N.S.wrap(timer: .resend)] + resendTimers).map { $0.label })
  }
}
