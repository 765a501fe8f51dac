import NocturneKit

/// A planted bug. R11 has none: ``Flaw/handshake`` violates it.
@Canonical @Labelled
enum MarketMutant: Labelled, CaseIterable {
  case refundsInFull, keepsChange, burnsNothing
  case paysDuplicates
  case reusesEpoch
  case keepsSilentWorkersLeases
  case forgetsExpiredTask, cancelsEarly
  case ignoresRealm, acceptsLateProof, routesToSilentWorkers
  case trustsOneRouter
  case ignoresLimit, ignoresCost
  case skipsInputCheck

  /// The property that the bug violates.
  var breaks: String {
    switch self {
    case .refundsInFull, .keepsChange, .burnsNothing: "R1"
    case .paysDuplicates: "R2"
    case .reusesEpoch: "R3"
    case .keepsSilentWorkersLeases: "R4"
    case .forgetsExpiredTask, .cancelsEarly: "R5"
    case .ignoresRealm, .acceptsLateProof, .routesToSilentWorkers: "R6"
    case .trustsOneRouter: "R7"
    case .ignoresLimit, .ignoresCost: "R10"
    case .skipsInputCheck: "FairSlashing"
    }
  }
}
