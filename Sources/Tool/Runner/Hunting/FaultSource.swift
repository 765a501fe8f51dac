import NocturneKit

/// A named way to draw faults, or settings that faults need. ``HuntRecipe/table`` combines them.
enum FaultSource: Sendable {
  case ownDraws, calm, burst, thinkingClients, operatorRequests
  case outages, longOutage, triggers, leaderFaults, quickRestarts, restartOfOthers, deaths
  case loss, duplicates, reordering, delays, slowLinks, heldMessages, wrongClocks
  case rounds, manyRounds, roundsOfTwins, blockedType, isolatedClients, weakQuorum
  case twins, splits, behaviours, behavioursOfFewer, silence, mutations, forgeries
  case byzantineClient, byzantineOthers, singleAttack
  case storeFault, writeErrors, repeatedRestarts, errorsAndRestarts, timeForRetries
  case survivingWrites, crashAmongFileCalls, fullDisk, readErrors
  case taskPauses, races, failovers
  case forgetfulVoters, laggard, sleepingLeader, thinRounds, powerLoss, oldCopies, swap, nextField
}

extension FaultGenerator {
  /// Draws from a source.
  ///
  /// - Returns: The reason why it does not apply, or why all its faults were refused; else nil.
  mutating func draw(from source: FaultSource) -> String? {
    if let reason = obstacle(to: source) { return reason }
    let added = addedCount
    let refused = refusals.count
    addFaults(from: source)
    return addedCount > added ? nil : refusals.dropFirst(refused).first?.value
  }

  /// The thing that the system lacks for a source. The fault model is left to ``admit(_:)``.
  private func obstacle(to source: FaultSource) -> String? {
    let hasMutate = schema.behaviours.contains { $0.name == "mutate" && $0.isAvailable }
    let (isPossible, reason) =
      switch source {
      case .splits, .swap:
        (schema.hasOnlyPackets && scenario.faultModel.isByzantine, "it is no Byzantine program")
      case .rounds where schema.hasOnlyPackets, .roundsOfTwins where schema.hasOnlyPackets:
        (false, SystemSchema.opacity)
      case .mutations where schema.hasOnlyPackets, .nextField where schema.hasOnlyPackets,
        .forgeries where schema.implements.contains(.roles):
        (byzantine.isEmpty, SystemSchema.opacity)
      case .ownDraws: (!drawnFields.isEmpty, "the scenario draws nothing")
      case .calm:
        (!schema.tuning.resendTimeouts.isEmpty, "the system does not name its resend timeouts")
      case .operatorRequests: (!schema.operatorRequests.isEmpty, "the system has no operator")
      case .triggers, .leaderFaults: (!profile.events.isEmpty, "the system has no events")
      case .forgetfulVoters, .laggard:
        (!profile.messageTypes.isEmpty, "the servers send each other nothing")
      case .manyRounds, .thinRounds: (profile.rounds.count > 1, "the scenario has only one round")
      case .roundsOfTwins: (!twins.isEmpty, "the run has no twins")
      case .weakQuorum:
        (schema.tuning.clientsNeedOnlyWeakQuorum && scenario.hasNoFaults, "clients need a quorum")
      case .twins: (!schema.hasConnections, "the system has connections")
      case .mutations, .nextField:
        (hasMutate || byzantine.isEmpty, "the system's nodes do not conform to 'Forging'")
      case .byzantineClient: (hasMutate && !scenario.clientNodes.isEmpty, "no client can forge")
      case .byzantineOthers:
        // The only further role of programs is that of their clients.
        (!furtherRoles.isEmpty && scenario.roles.isEmpty, "the system has no further role")
      case .storeFault, .writeErrors, .repeatedRestarts, .errorsAndRestarts:
        (!scenario.stores.isEmpty, "the system has no store and no files")
      case .crashAmongFileCalls: (scenario.fileStore != nil, "the system has no files")
      case .fullDisk: (scenario.filesMustSurvive(.fullDisk), "no file must survive it")
      case .readErrors: (scenario.filesMustSurvive(.readErrors), "no file must survive them")
      case .failovers where profile.leaderEvents.isEmpty,
        .sleepingLeader where profile.leaderEvents.isEmpty:
        (false, "the scenario shows no leader")
      case .taskPauses, .races, .failovers:
        (schema.implements.contains(.tasks), "the system has no tasks")
      default: (true, "")
      }
    return isPossible ? nil : reason
  }

  private mutating func addFaults(from source: FaultSource) {
    switch source {
    case .ownDraws: break
    case .calm: makeCalm()
    case .burst: addBurst()
    case .thinkingClients: spreadLoad()
    case .operatorRequests: addOperatorRequests()
    case .outages: addOutages()
    case .longOutage: addLongOutage()
    case .triggers: addTriggers()
    case .leaderFaults: addLeaderFaults()
    case .quickRestarts: addQuickRestarts()
    case .restartOfOthers: restartOtherRoles()
    case .deaths: addDeaths()
    case .loss: addLoss()
    case .duplicates: addDuplicates()
    case .reordering: addReordering()
    case .delays: addDelays()
    case .slowLinks: slowDownForGood()
    case .heldMessages: holdMessages()
    case .wrongClocks: addWrongClocks()
    case .rounds, .manyRounds, .roundsOfTwins: addRounds()
    case .blockedType: blockMessageType()
    case .isolatedClients: isolateClients()
    case .weakQuorum: limitClientsToWeakQuorum()
    case .twins: addTwins()
    case .splits: addSplits()
    case .behaviours: addBehaviours(to: attackers())
    // Dead and Byzantine replicas share one bound.
    case .behavioursOfFewer: addBehaviours(to: byzantine.dropLast())
    case .silence: silence(attackers())
    case .mutations: addMutations(to: attackers(), of: chance(.occasional) ? nil : messageType())
    case .forgeries: addForgeries(to: attackers())
    case .byzantineClient: addByzantineClient()
    case .byzantineOthers: corruptFurtherRoles()
    case .singleAttack: addSingleAttack()
    case .storeFault: addStoreFault()
    case .writeErrors: addWriteErrors(at: drawNodesForStoreFault())
    case .repeatedRestarts: addRepeatedRestarts(of: drawNodesForStoreFault())
    case .errorsAndRestarts: addErrorsAndRestarts()
    case .timeForRetries: addTimeForRetries()
    case .survivingWrites: keepPendingWrites()
    case .crashAmongFileCalls: addCrashAmongFileCalls()
    case .fullDisk: addFileErrors(.full)
    case .readErrors: addFileErrors(.unreadable)
    case .taskPauses: addTaskPauses()
    case .races: addRaces()
    case .failovers: addFailovers()
    case .forgetfulVoters: addForgetfulVoters()
    case .laggard: addLaggard()
    case .sleepingLeader: addSleepingLeader()
    case .thinRounds: addThinRounds()
    case .oldCopies: addOldCopies()
    case .swap: addSwap()
    case .powerLoss: addPowerLoss()
    case .nextField: mutateNextField()
    }
  }
}
