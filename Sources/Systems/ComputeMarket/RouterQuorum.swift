import NocturneKit

/// A client's or worker's view of the routers. It trusts a notice once f + 1 have signed it.
@Canonical
struct RouterQuorum: Canonical {
  @Canonical
  struct Vote: Canonical {
    let notice: Notice
    let signed: RouterSignature
  }

  private let keys: [PublicKey]
  private let needed: Int
  /// The most votes kept for one router, so that a Byzantine one cannot push out the others'.
  private let votesPerRouter: Int
  private var votes: [Vote] = []

  init(keys: [PublicKey], _ rules: MarketRules) {
    self.keys = keys
    votesPerRouter = 16 + 2 * max(rules.capacity, rules.roles.lanesPerClient)
    needed = rules.mutant(.trustsOneRouter) ? 1 : rules.faults + 1
  }

  /// Returns the notice's certificate if this vote completes one. That can happen more than once.
  mutating func add(_ notice: Notice, _ signed: RouterSignature, _ context: inout Context<Market>)
    -> [RouterSignature]?
  {
    guard isValid(signed, for: notice, &context) else { return nil }
    let others = votes.filter { $0.notice == notice }.map { $0.signed }
    if others.contains(where: { $0.router == signed.router }) { return nil }
    if others.count + 1 >= needed {
      votes.removeAll { $0.notice == notice }
      return others + [signed]
    }
    let own = votes.indices.filter { votes[$0].signed.router == signed.router }
    if own.count >= votesPerRouter { votes.remove(at: own[0]) }
    votes.append(Vote(notice: notice, signed: signed))
    return nil
  }

  func isCertified(
    _ notice: Notice, by certificate: [RouterSignature], _ context: inout Context<Market>
  ) -> Bool {
    var signers = NodeSet()
    for signed in certificate where isValid(signed, for: notice, &context) {
      signers.insert(signed.router)
    }
    return signers.count >= needed
  }

  private func isValid(
    _ signed: RouterSignature, for notice: Notice, _ context: inout Context<Market>
  ) -> Bool {
    let index = Int(signed.router.index)
    return index < keys.count
      && context.verify(signed.signature, of: notice, .notice, by: keys[index])
  }
}

extension Context where S == Market {
  mutating func sendToRouters(_ message: MarketMessage, _ roles: Roles) {
    for router in 0..<roles.routerCount { send(message, to: NodeID(router)) }
  }

  mutating func signedNotice(_ notice: Notice, to receiver: NodeID) -> MarketMessage {
    .notice(notice, RouterSignature(router: me, signature: sign(notice, .notice)), to: receiver)
  }
}
