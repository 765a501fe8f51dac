import NocturneKit
import NocturnePBFT

/// A part of the protocol that `variant:` can turn back into the paper's version.
enum Flaw: UInt8, CaseIterable {
  /// Algorithm 3.1: a node appends and applies every copy of an intent that arrives.
  case propagation
  /// Appendix A.1: the log is sorted by timestamp only, so the order of arrival breaks ties.
  case order
  /// Appendix A.1: handlers run on arrival, and the state follows the order of arrival.
  case execution
  /// §4.3: a node refuses an intent that is older than its newest one, and accepts gaps in a chain.
  case replayGuard
  /// Appendix A.1: verifying a signature returns true.
  case signatures
  /// Appendix A.1: reconstructing a past state applies the log to the live state again.
  case reconstruction
  /// Appendix A.1: each receiver replaces the timestamp zero by its own clock.
  case zeroTime
  /// §2.3 and §4.2: there is no vote. Each node takes its own log as final.
  case finality
  /// §4.2: nothing detects an origin that signs two intents with one number. Both are applied.
  case equivocation

  func isAmong(_ bits: UInt16) -> Bool { bits >> rawValue & 1 == 1 }
}

/// A bug that can be planted, to show that the properties catch it.
enum FlatnetMutant: UInt8, SystemMutant {
  /// Takes a cut without verifying its certificate.
  case skipCertificate
  /// Ignores summaries, so a lost PUSH is never repaired.
  case neverPulls
  /// Does not announce the new address of its tunnel.
  case keepsAddressSecret
  /// Does not restore the list of fired effects after a restart.
  case forgetsFired
  /// Sends its own intent before that is durable, and so can sign its number again after a crash.
  case sendsBeforeDurable
  /// Keeps a proof of equivocation to itself.
  case hidesProof
  /// Takes any two signed intents as a proof.
  case trustsProof
  /// Votes for a cut without checking its items.
  case skipCutValidation
  /// Leaves an origin's intents out of a cut as soon as it has a proof, before any cut has that.
  case quarantinesEarly
  /// Still counts the intents of an origin in quarantine.
  case ignoresQuarantine
  /// Counts every new intent of a cut, even a rival of a stable one.
  case ignoresChain
  /// Stops writing its log after one failed write.
  case neverRetriesWrite
  /// Dates its intents by its clock, even if that has just jumped ahead.
  case trustsClock
  /// Pulls the same cuts at every summary of every neighbour, which fills a slow link.
  case pullsFromAll

  var breaks: String {
    switch self {
    case .skipCertificate: "M1"
    case .neverPulls: "M3"
    case .keepsAddressSecret, .trustsClock: "M4"
    case .pullsFromAll: "M4t"
    case .forgetsFired: "M5"
    case .hidesProof: "M8"
    case .skipCutValidation: "M9"
    case .quarantinesEarly: "StateAgreement"
    case .ignoresQuarantine: "Quarantine"
    case .ignoresChain: "ChainOrder"
    case .neverRetriesWrite: "NoStall"
    case .sendsBeforeDurable, .trustsProof: "NoFalseConviction"
    }
  }
}

/// The constants that all nodes share. ``Flatnet/parameters`` describes them.
@Canonical
struct Settings: Canonical {
  let registry: KeyRegistry
  let committee: PBFTConfiguration
  /// One bit for each ``Flaw``.
  let flaws: UInt16
  let plantedBug: FlatnetMutant?

  var intentCount: UInt32 = 0
  var issueInterval = Ticks.zero
  /// The nodes that intents address in turn; all nodes if empty.
  var targets: [NodeID] = []
  /// The kind of every effect; nil to use the kinds in turn.
  var effect: EffectKind?
  var payloadSize = 0

  var summaryInterval = Ticks.zero
  var cutInterval = Ticks.zero
  var futureTolerance = Ticks.zero
  var auditInterval = Ticks.zero
  var tunnelLifetime = Ticks.zero
  var tunnelSetup = Ticks.zero

  /// The most intents that one PULL returns. It also limits ``Chain/early``.
  static var pullLimit: UInt32 { 256 }
  /// The most cuts in one message. It also ends once it has `cutBytes` bytes of parameters.
  static var cutLimit: Int { 16 }
  static var cutBytes: Int { 32_768 }

  func isPublished(_ flaw: Flaw) -> Bool { flaw.isAmong(flaws) }
  func mutant(_ bug: FlatnetMutant) -> Bool { plantedBug == bug }

  /// Whether the intent is well-formed, and signed by its origin.
  func isAuthentic(_ intent: Intent, _ context: inout Context<Flatnet>) -> Bool {
    let body = intent.body
    guard let key = registry[body.origin], registry[body.target] != nil,
      (1..<UInt32.max).contains(body.sequence), body.sequence > 1 || body.previous == .zero,
      body.time > .zero || isPublished(.zeroTime)
    else { return false }
    return isPublished(.signatures) || context.verify(intent.signature, of: body, .intent, by: key)
  }

  func isValid(_ proof: EquivocationProof, _ context: inout Context<Flatnet>) -> Bool {
    guard !isPublished(.equivocation), proof.intents.count == 2,
      proof.intents.allSatisfy({ isAuthentic($0, &context) })
    else { return false }
    if mutant(.trustsProof) { return true }
    return proof.isContradictory(&context)
  }

  /// Signs the next intent of the running node's chain, and moves `tip` to it.
  ///
  /// - Parameter version: Varies the parameters. A correct origin signs only one version.
  func makeIntent(
    after tip: inout ChainTip, at time: Ticks, version: UInt8 = 0,
    _ context: inout Context<Flatnet>
  ) -> Intent {
    let sequence = tip.sequence + 1
    let turn = Int(context.me.index) + Int(sequence)
    let target = targets.isEmpty ? NodeID(turn % registry.count) : targets[turn % targets.count]
    let parameters = sequence.canonicalBytes + repeatElement(version, count: payloadSize - 4)
    let body = Intent.Body(
      origin: context.me, sequence: sequence, previous: tip.id, time: time, target: target,
      effect: effect ?? EffectKind.allCases[turn % EffectKind.allCases.count],
      sealed: registry[target].flatMap { context.seal(parameters, for: $0) } ?? [])
    let intent = Intent(signing: body, &context)
    tip = ChainTip(body, id: intent.id(&context))
    return intent
  }
}
