import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
@testable import NocturneLedger
@testable import NocturnePBFT

/// A ledger state with signing keys, for tests of command execution.
///
/// It has two clients, and three governors with a threshold of two. Domain `d` has the sessions `s`
/// (open to all) and `r` (client 0 only). Domain `e` has the session `t`.
struct StateFixture {
  var crypto = CryptoProvider(mode: .ideal, seed: 5)
  let clients: [SigningKey]
  let governors: [SigningKey]
  let setup: LedgerSetup
  var state: LedgerState
  var sequences: [UInt16: UInt64] = [:]

  init(parameters: GenesisParameters = GenesisParameters(), mutant: LedgerMutant? = nil) {
    var crypto = crypto
    clients = (0..<2).map { crypto.makeKey(role: "client", index: $0) }
    governors = (0..<3).map { crypto.makeKey(role: "governor", index: $0) }
    let nodes = ["a", "b", "c"].map(Name.init(known:))
    let genesis = Genesis(
      replicas: 1, faults: 0, replicaKeys: [], clientKeys: clients.map(crypto.publicKey),
      governorKeys: governors.map(crypto.publicKey), governorThreshold: 2,
      sessions: [
        GenesisSession(
          name: Name(known: "r"), domain: Name(known: "d"),
          access: [crypto.publicKey(of: clients[0])]),
        GenesisSession(name: Name(known: "s"), domain: Name(known: "d")),
        GenesisSession(name: Name(known: "t"), domain: Name(known: "e")),
      ],
      domains: [
        GenesisDomain(
          name: Name(known: "d"), nodes: nodes,
          objects: [.init(object: Name(known: "o"), node: nodes[0])]),
        GenesisDomain(
          name: Name(known: "e"), nodes: nodes,
          objects: [.init(object: Name(known: "p"), node: nodes[0])]),
      ], parameters: parameters)
    setup = LedgerSetup(genesis: genesis, plantedBug: mutant.map(PlantedBug.ledger))
    crypto.setChainID(to: setup.chain)
    state = LedgerState(setup: setup, crypto: &crypto)
  }

  func name(_ text: String) -> Name { Name(known: text) }
  func publicKey(_ key: SigningKey) -> PublicKey { crypto.publicKey(of: key) }

  /// A command of a client; by default the next of a lane of its own, adding 1 to a counter.
  func command(
    _ sequence: UInt64 = 1, by signer: SigningKey? = nil, lane: UInt16 = 0, session: String = "s",
    kind: CommandKind = .stateTransition, payload: [UInt8]? = nil, head: LatestSessionEvent? = nil,
    expire: UInt64? = nil
  ) -> Command {
    Command(
      client: publicKey(signer ?? clients[0]), lane: lane, sequence: sequence,
      session: name(session), kind: kind,
      payload: payload ?? [StateOperation.add(name("n"), 1)].canonicalBytes, expectedHead: head,
      expireSlot: expire)
  }

  /// Executes commands in one slot. Returns the outcomes in the order of the arguments.
  mutating func execute(_ commands: Command..., time: UInt64 = 1) -> [Outcome?] {
    execute(slot: commands, time: time)
  }

  mutating func execute(slot commands: [Command], time: UInt64 = 1) -> [Outcome?] {
    let hashes = commands.map { crypto.hash($0, Tag("cmd")) }
    let order = commands.indices.sorted { hashes[$0] < hashes[$1] }
    let batch = Batch<Ledger>(
      slot: state.slot + 1, time: time, epoch: 0,
      commands: order.map {
        SignedCommand(
          command: commands[$0],
          signature: Signature(bytes: Array(repeating: 0, count: 64)))
      })
    let outcomes = state.apply(
      batch, hashes: order.map { hashes[$0] }, setup: setup, crypto: &crypto)
    var result: [Outcome?] = Array(repeating: nil, count: commands.count)
    for (position, index) in order.enumerated() { result[index] = outcomes.bodies[position] }
    return result
  }

  /// Executes one command in its own slot, and describes the outcome.
  mutating func verdict(_ command: Command) -> String {
    switch execute(command)[0] {
    case nil: "none"
    case .event: "event"
    case .receipt(let receipt): "\(receipt.reason.labelText) \(receipt.failedRule)"
    }
  }

  /// Executes empty slots.
  mutating func pass(_ slots: Int) { for _ in 0..<slots { _ = execute(slot: [], time: 0) } }

  func registration(_ key: SigningKey, by registrar: SigningKey) -> [UInt8] {
    let proof = KeyRegistration.PossessionProofBody(
      key: publicKey(key), registrar: publicKey(registrar))
    return KeyRegistration(
      key: publicKey(key), signature: crypto.sign(proof, Tag("rk"), with: key)
    ).canonicalBytes
  }

  func quarantine(_ domain: String, on: Bool, version: UInt64, signers: [Int]) -> [UInt8] {
    let body = QuarantinePayload.Body(domain: name(domain), isOn: on, version: version)
    return QuarantinePayload(
      body: body,
      endorsements: signers.map {
        ReplicaSignature(
          replica: UInt16($0), signature: crypto.sign(body, Tag("qd"), with: governors[$0]))
      }
    ).canonicalBytes
  }

  func teleport(
    _ object: String = "o", _ from: String = "a", _ to: String = "b", version: UInt64 = 0,
    domain: String = "d"
  ) -> [UInt8] {
    MoveObjectPayload(
      domain: name(domain), object: name(object), from: name(from), to: name(to),
      expectedVersion: version
    ).canonicalBytes
  }
}

extension LedgerState {
  /// The latest event of a session; nil if the session does not exist.
  func latestEvent(of session: Name) -> LatestSessionEvent? {
    findSession(session)?.session.head
  }

  func value(of key: Name, in session: Name) -> [UInt8]? {
    guard let (domain, _) = findSession(session),
      case .value(let bytes) = domains[domain].entries[.value(session, key)]
    else { return nil }
    return bytes
  }

  /// A counter of a session; 0 before its first addition.
  func counter(_ key: Name, in session: Name) -> Int64 {
    findSession(session).map { domains[$0.domain].counterValue(session, key) } ?? 0
  }

  /// The virtual node that holds an object, and the object's version.
  func objectPlacement(of object: Name, in domain: Name) -> (node: Name, version: UInt64)? {
    domains.first { $0.name == domain }?.placement(object).map { ($0.node, $0.version) }
  }
}
