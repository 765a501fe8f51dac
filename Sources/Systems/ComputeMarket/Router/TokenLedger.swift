import NocturneKit

@Canonical
enum Account: Canonical, CustomStringConvertible {
  case balance(NodeID)
  case stake(NodeID)
  case escrow(lane: Int)
  case burnt

  var description: String {
    switch self {
    case .balance(let node): "balance \(node)"
    case .stake(let node): "stake \(node)"
    case .escrow(let lane): "escrow \(lane)"
    case .burnt: "burnt"
    }
  }
}

/// The balance of each account. Tokens are minted at the start only: funds and stakes.
@Canonical
struct TokenLedger: Canonical {
  private let nodeCount: Int
  private var balances: [Tokens]

  init(_ rules: MarketRules) {
    let roles = rules.roles
    nodeCount = roles.nodeCount
    balances = Array(repeating: 0, count: 1 + 2 * roles.nodeCount + roles.laneCount)
    for node in roles.firstClient..<nodeCount { self[.balance(NodeID(node))] = rules.funds }
    for index in 0..<roles.workerCount { self[.stake(roles.worker(index))] = rules.stake }
  }

  subscript(account: Account) -> Tokens {
    get { balances[index(of: account)] }
    set { balances[index(of: account)] = newValue }
  }

  private func index(of account: Account) -> Int {
    switch account {
    case .burnt: 0
    case .balance(let node): 1 + Int(node.index)
    case .stake(let node): 1 + nodeCount + Int(node.index)
    case .escrow(let lane): 1 + 2 * nodeCount + lane
    }
  }
}
