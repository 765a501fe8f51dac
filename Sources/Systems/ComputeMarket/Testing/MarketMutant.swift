import NocturneKit

/// A planted bug. R11 has none: ``Flaw/handshake`` violates it.
@Canonical @Labelled
enum MarketMutant: Labelled, SystemMutant {
  case refundsInFull, keepsChange, burnsNothing, paysWholeEscrow, refundsFirstClient
  case paysDuplicates
  case reusesEpoch
  case keepsSilentWorkersLeases
  case forgetsExpiredTask, cancelsEarly, inventsPrice, endsLeasesEarly
  case ignoresRealm, acceptsLateProof, acceptsWrongProof, routesToSilentWorkers, ignoresStake
  case trustsOneRouter, altersReceipt
  case ignoresLimit, ignoresCost
  case skipsCertificate
  case skipsInputCheck
  case trustsClock
  case refusesEarly, queuesWithoutLimit

  var breaks: String {
    switch self {
    case .refundsInFull, .keepsChange, .burnsNothing, .paysWholeEscrow, .refundsFirstClient: "R1"
    case .paysDuplicates: "R2"
    case .reusesEpoch: "R3"
    case .keepsSilentWorkersLeases: "R4"
    case .forgetsExpiredTask, .cancelsEarly, .inventsPrice, .endsLeasesEarly, .trustsClock,
      .refusesEarly, .queuesWithoutLimit:
      "R5"
    case .ignoresRealm, .acceptsLateProof, .acceptsWrongProof, .routesToSilentWorkers,
      .ignoresStake:
      "R6"
    case .trustsOneRouter, .altersReceipt: "R7"
    case .ignoresLimit, .ignoresCost: "R10"
    case .skipsCertificate: "R11"
    case .skipsInputCheck: "FairSlashing"
    }
  }
}
