import NocturneKit
import NocturneOutcomes
import NocturnePBFT

/// A task's number. Its lane is this number modulo the lane count. Numbers rise within a lane.
typealias TaskID = UInt64
/// An amount of tokens.
typealias Tokens = Int64

@Canonical @Labelled
enum Realm: Labelled, CaseIterable, CustomStringConvertible {
  case chat, vision, speech, code

  var description: String { labelText }
}

// MARK: To the router

/// An input of the router. Executing it twice has no further effect.
@Canonical @Labelled("SUBMIT", "HEARTBEAT", "PROOF", "RESULT")
enum Request: Labelled {
  /// `limit` is the most that the client pays. `input` is the hash of the task's input.
  case submit(task: TaskID, realm: Realm, limit: Tokens, input: Digest)
  case heartbeat
  case proof(value: UInt64)
  case result(task: TaskID, epoch: UInt16, value: UInt64)
}

@Canonical
struct SignedCommand: PBFTCommand {
  @Canonical
  struct Body: Canonical {
    var author: NodeID
    /// Grows with each command of the author, also across restarts.
    var number: UInt64
    var request: Request
  }

  var body: Body
  var signature: Signature

  func digest(_ crypto: inout some CryptoVerifier & ~Copyable) -> Digest {
    crypto.hash(body, .command)
  }
}

/// Numbers and signs the commands of one node.
@Canonical
struct CommandSigner: Canonical {
  private var number: UInt64 = 0

  /// - Parameter usesFingerprint: Attaches the same credential to every command, as published.
  mutating func sign(
    _ request: Request, usesFingerprint: Bool = false, _ context: inout Context<Market>
  ) -> MarketMessage {
    number = max(number + 1, context.now.microseconds)
    let body = SignedCommand.Body(author: context.me, number: number, request: request)
    let signature =
      usesFingerprint ? context.sign(context.me, .fingerprint) : context.sign(body, .command)
    return .command(SignedCommand(body: body, signature: signature))
  }
}

// MARK: From the router

/// A worker's right to run a task. It certifies the keys of both parties.
@Canonical
struct Lease: Canonical {
  @Canonical
  enum Purpose: Canonical {
    case first
    case takeover(from: NodeID)
    /// A re-execution, which is not paid.
    case audit
  }

  var task: TaskID
  /// Counts the task's leases from 1.
  var epoch: UInt16
  var purpose: Purpose
  var input: Digest
  var worker: NodeID
  var workerKey: PublicKey
  var clientKey: PublicKey
}

@Canonical
enum TaskOutcome: Canonical, CustomStringConvertible {
  case done(worker: NodeID, value: UInt64, price: Tokens)
  /// The price is above the task's limit, or the client lacks the funds.
  case declined(price: Tokens)
  /// The last lease has ended without a result.
  case cancelled
  /// The task has waited too long, while other tasks had the workers.
  case busy

  var description: String {
    switch self {
    case .done(let worker, let value, let price): "value \(value) by node \(worker) for \(price)"
    case .declined(let price): "declined at \(price)"
    case .cancelled: "cancelled"
    case .busy: "refused as busy"
    }
  }
}

/// An output of the router. Its receiver waits for equal notices from f + 1 routers.
@Canonical @Labelled("LEASE", "RECEIPT", "CHALLENGE")
enum Notice: Labelled {
  case lease(Lease)
  case receipt(task: TaskID, TaskOutcome)
  case challenge(round: UInt64, nonce: UInt64)
}

/// One router's signature of a notice.
@Canonical
struct RouterSignature: Canonical {
  var router: NodeID
  var signature: Signature
}

// MARK: Between a client and a worker

/// The first message of the handshake: a worker sends its lease and its public key of the KEM.
///
/// The KEM is ideal: `keyOwner`, the node that has the private key, stands for the public key.
@Canonical
struct Offer: Canonical {
  var lease: Lease
  var certificate: [RouterSignature]
  var keyOwner: NodeID
  /// The time at which the worker made the key. Each offer has a new key.
  var keyTime: Ticks
}

/// The second message: a session key for the offered public key, and the input encrypted with it.
///
/// Only `sealer` and `keyOwner` know the session key. No other node may read or reuse `input`.
@Canonical
struct SealedInput: Canonical {
  var task: TaskID
  var epoch: UInt16
  var worker: NodeID
  var keyOwner: NodeID
  var keyTime: Ticks
  var sealer: NodeID
  var input: UInt64
}

/// The stand-in for a GPU's work, on a task's input or on a challenge.
func compute(_ input: UInt64) -> UInt64 { mix64(input) >> 40 }

// MARK: All messages

@Canonical @Labelled("OPEN", "WATCH", "ADDRESS", "FLOOD")
enum TunnelMessage: Labelled {
  /// A worker replaces its tunnel.
  case open(address: UInt64)
  /// A node asks for the addresses of a relay's tunnels, now and later. Addresses are public.
  case watch
  case address(worker: NodeID, address: UInt64)
  /// Stands for a stream of junk, which blocks the tunnel for as long as it has this address.
  case flood(worker: NodeID, address: UInt64)
}

@Canonical
enum MarketMessage: Labelled, TraceDescribable {
  case command(SignedCommand)
  case notice(Notice, RouterSignature, to: NodeID)
  /// The handshake's signatures are nil in the published design.
  case offer(Offer, Signature?)
  case input(SealedInput, Signature?)
  case tunnel(TunnelMessage)
  case consensus(PBFTMessage<Market>)

  static var labels: [String] {
    Request.labels + Notice.labels + ["OFFER", "INPUT"] + TunnelMessage.labels
      + PBFTMessage<Market>.labels
  }

  var label: UInt8 {
    switch self {
    case .command(let command): command.body.request.label
    case .notice(let notice, _, _): 4 + notice.label
    case .offer: 7
    case .input: 8
    case .tunnel(let message): 9 + message.label
    case .consensus(let message): 13 + message.label
    }
  }

  var view: UInt32 { if case .consensus(let message) = self { message.view } else { 0 } }
  var slot: UInt64 { if case .consensus(let message) = self { message.slot } else { 0 } }

  var traceDescription: String? {
    switch self {
    case .command(let command):
      switch command.body.request {
      case .submit(let task, let realm, let limit, _): "task \(task) \(realm) limit \(limit)"
      case .heartbeat, .proof: "of node \(command.body.author)"
      case .result(let task, let epoch, let value): "task \(task) epoch \(epoch) value \(value)"
      }
    case .notice(.lease(let lease), _, _): "task \(lease.task) epoch \(lease.epoch)"
    case .notice(.receipt(let task, let outcome), _, _): "task \(task) \(outcome)"
    case .notice(.challenge(let round, _), _, _): "round \(round)"
    case .offer(let offer, _): "task \(offer.lease.task) with the key of node \(offer.keyOwner)"
    case .input(let sealed, _): "task \(sealed.task) sealed for node \(sealed.keyOwner)"
    case .tunnel, .consensus: nil
    }
  }
}
