import NocturneKit

/// The propositions of `ComputeMarket.properties` and of scenarios' formulas.
///
/// Nearly all hold for one step only, so the monitors' memory does not grow with the tasks.
enum MarketProposition: Int, CaseIterable {
  case books, paid, leases, watched, submitted, ended, served, stable, routed, credited, traded
  case session, slashed, expired, started, executed

  /// The parameters of the time bounds.
  enum Bound: Int, CaseIterable {
    case within, failover
  }

  static let schema = FactSchema(
    allCases.map(\.declaration), parameters: Bound.allCases.map { "\($0)" })

  private var declaration: Proposition {
    func declare(_ fields: String, _ summary: String, _ lifetime: Proposition.Lifetime = .pulsed)
      -> Proposition
    {
      let fields = fields.split(separator: " ").map {
        Proposition.Field(String($0), $0 == "since" ? .time : $0 == "state" ? .digest : .number)
      }
      return Proposition("\(self)", fields, summary, lifetime: lifetime)
    }
    return switch self {
    case .books:
      declare(
        "total minted overdrawn stranded",
        "The sum of all accounts, an account's debt, and the tokens that are in a wrong account.")
    case .paid:
      declare("task worker holder times", "A task is paid; `holder` has its valid lease, or is 0.")
    case .leases: declare("task valid", "The number of a task's valid leases, as one begins.")
    case .watched:
      declare("task since", "A correct lease holder's last sign of life.", .durable)
    case .submitted: declare("task", "A correct client sends a task.")
    case .ended: declare("task", "The client has a result, or a refusal that the rules allow.")
    case .served: declare("task", "The client has a result.")
    case .stable:
      declare("", "The network is stable: from the start, `gst` or `liveness.after`.", .latched)
    case .routed:
      declare("task worker attested realm fresh", "A worker gets a lease; 1 for each test passed.")
    case .credited:
      declare("task worker genuine", "A result is accepted; `genuine` if the worker produced it.")
    case .traded: declare("task price limit cost", "A payment, and the limits of both parties.")
    case .session:
      declare("task peer sharedWith", "A key for a correct peer, and the node that really has it.")
    case .slashed: declare("worker correct", "A worker loses stake.")
    case .expired: declare("task", "The router stops waiting for a task's lease holder.")
    case .started: declare("task", "A correct worker begins the handshake for a task.")
    case .executed: declare("slot state", "A replicated router has executed a slot.", .latched)
    }
  }
}

extension FactBase {
  /// - Parameter values: Evaluated only if a formula uses the proposition.
  mutating func insert(_ proposition: MarketProposition, _ values: @autoclosure () -> FactValues) {
    if isUsedByFormula(proposition.rawValue) { insert(proposition.rawValue, values()) }
  }
}
