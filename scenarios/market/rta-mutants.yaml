name: rta-mutants
about: >-
  Each planted bug and each published flaw violates its property. The cases 'correct' and 'correct-replicated' have the same faults,
  and every property holds in them.
system: compute-market
crypto: ideal
parameters:
  workers: 12
  realms: 2
  audit: 50 %
  lowestCost: 100k
  highestCost: 200k
  lowestLimit: 50k
  highestLimit: 650k
  ceiling: 200k
  funds: 3M
  service: 200 ms
  lease: 2 s
  flight: 1 s
  deadline: 8 s
clients: {count: 4, lanes: 10, load: {rate: 10/s, commands: 30}}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
pauses:
  - {node: workers 2..5, at: 550 ms, until: 1600 ms}
byzantine:
  - {nodes: worker 0, behaviours: [forgeResults]}
  - {nodes: worker 1, behaviours: [proxyProofs]}
  - {nodes: relay 0, behaviours: [interceptHandshake, impersonateWorkers]}
  - {nodes: client 3, behaviours: [equivocateInput]}
duration: 14 s
seeds: 1..5

# A case with 'requireCoverage: false' gives some behaviours no occasion to act.
let:
  clockStep: {wrong: {nodes: router 0, skew: 1 h, from: 400 ms}, corrected: {nodes: router 0, from: 500 ms}}
cases:
  - name: correct
    expect: {R1: holds, R2: holds, R3: holds, R4: holds, R5: holds, R6: holds, R7: holds, R10: holds, R11: holds, FairSlashing: holds}
  - name: refundsInFull
    set: {mutant: refundsInFull, properties: [R1]}
    expect: {R1: violated, Spec:RtaTask: violated}
  - name: keepsChange
    set: {mutant: keepsChange, properties: [R1]}
    expect: {R1: violated, Spec:RtaTask: violated}
  - name: burnsNothing
    set: {mutant: burnsNothing, properties: [R1]}
    expect: {R1: violated, Spec:RtaTask: violated}
  - name: paysWholeEscrow
    set: {mutant: paysWholeEscrow, properties: [R1]}
    expect: {R1: violated, Spec:RtaTask: violated}
  - name: refundsFirstClient
    set: {mutant: refundsFirstClient, properties: [R1]}
    expect: {R1: violated, Spec:RtaTask: violated}
  - name: paysDuplicates
    set: {mutant: paysDuplicates, properties: [R2]}
    expect: {R2: violated, Spec:RtaTask: violated}
  - name: reusesEpoch
    set: {mutant: reusesEpoch, properties: [R3], requireCoverage: false}
    expect: {R3: violated, Spec:RtaTask: violated}
  - name: keepsSilentWorkersLeases
    set: {mutant: keepsSilentWorkersLeases, byzantine: [], pauses: [{node: workers 0..3, at: 550 ms, until: 4 s}], properties: [R4]}
    expect: {R4: violated}
  - name: forgetsExpiredTask
    set: {mutant: forgetsExpiredTask, properties: [R5]}
    expect: {R5: violated}
  - name: cancelsEarly
    set: {mutant: cancelsEarly, properties: [R5]}
    expect: {R5: violated}
  - name: inventsPrice
    set: {mutant: inventsPrice, properties: [R5], requireCoverage: false}
    expect: {R5: violated}
  - name: endsLeasesEarly
    set: {mutant: endsLeasesEarly, properties: [R5]}
    expect: {R5: violated}
  - name: trustsClock
    set: {mutant: trustsClock, properties: [R5], clocks: $clockStep}
    expect: {R5: violated}
  - name: clock-step
    set: {properties: [R5], clocks: $clockStep}
    expect: {R5: holds}
  - name: refusesEarly
    set: {mutant: refusesEarly, properties: [R5]}
    expect: {R5: violated}
  # The tasks need far more than 8 s of the workers' time. A correct router refuses those that have waited for 2 s.
  # Each realm has one worker, so nobody could audit it.
  - name: queuesWithoutLimit
    set: {mutant: queuesWithoutLimit, properties: [R5], pauses: [], byzantine: [],
      parameters.workers: 4, parameters.realms: 4, parameters.service: 1 s, parameters.funds: 100M, parameters.maxWait: 2 s, parameters.audit: 0 %}
    expect: {R5: violated}
  - name: overload
    set: {properties: [R5], pauses: [], byzantine: [],
      parameters.workers: 4, parameters.realms: 4, parameters.service: 1 s, parameters.funds: 100M, parameters.maxWait: 2 s, parameters.audit: 0 %}
    expect: {R5: holds, counters.refused-as-busy: above 0}
  - name: ignoresRealm
    set: {mutant: ignoresRealm, properties: [R6]}
    expect: {R6: violated, Spec:RtaTask: violated}
  - name: acceptsLateProof
    set: {mutant: acceptsLateProof, properties: [R6]}
    expect: {R6: violated}
  - name: routesToSilentWorkers
    set: {mutant: routesToSilentWorkers, properties: [R6]}
    expect: {R6: violated, Spec:RtaTask: violated}
  - name: acceptsWrongProof
    set: {mutant: acceptsWrongProof, properties: [R6], byzantine.1.behaviours: [guessProofs]}
    expect: {R6: violated}
  - name: ignoresStake
    set: {mutant: ignoresStake, properties: [R6], parameters.audit: 100 %}
    expect: {R6: violated, Spec:RtaTask: violated}
  - name: altersReceipt
    set: {mutant: altersReceipt, properties: [R7]}
    expect: {R7: violated}
  - name: skipsCertificate
    set: {mutant: skipsCertificate, properties: [R11], byzantine.1.behaviours: [forgeLeases]}
    expect: {R11: violated}
  - name: ignoresLimit
    set: {mutant: ignoresLimit, properties: [R10]}
    expect: {R10: violated, Spec:RtaTask: violated}
  - name: ignoresCost
    set: {mutant: ignoresCost, properties: [R10]}
    expect: {R10: violated, Spec:RtaTask: violated}
  - name: skipsInputCheck
    set: {mutant: skipsInputCheck, properties: [FairSlashing]}
    expect: {FairSlashing: violated}
  - name: escrow-published
    set:
      variant: {escrow: published}
      parameters.funds: 200k
      parameters.lowestLimit: 200k
      parameters.highestLimit: 200k
      properties: [R1]
    expect: {R1: violated, Spec:RtaTask: violated}
  - name: leases-published
    set: {variant: {leases: published}, properties: [R2]}
    expect: {R2: violated, Spec:RtaTask: violated}
  - name: pricing-published
    set:
      variant: {pricing: published}
      pauses: [{node: workers, at: 100 ms, until: 2 s}]
      parameters.deadline: off
      liveness: {after: 2 s, within: 8 s}
      properties: [R5]
      requireCoverage: false
    expect: {R5: violated}
  - name: attestation-published
    set: {variant: {attestation: published}, properties: [R7], requireCoverage: false}
    expect: {R7: violated}
  - name: handshake-published
    set: {variant: {handshake: published}, properties: [R11]}
    expect: {R11: violated}
  - name: tunnels-published
    set:
      variant: {tunnels: published}
      byzantine: []
      formulas.Resumed: "forall q: G (expired(task: q) -> F[<=failover] (started(task: q) | ended(task: q)))"
      properties: [Resumed]
    expect: {Resumed: violated}

  - name: correct-replicated
    set: {n: 4, byzantine.0: {nodes: router 0, behaviours: [forgeNotices, equivocatePrePrepare, doubleCommit]}}
    expect: {Agreement: holds, R3: holds, R7: holds, faults.forgeNotices.effective: above 0}
  - name: trustsOneRouter
    set: {n: 4, byzantine.0: {nodes: router 0, behaviours: [forgeNotices]}, mutant: trustsOneRouter, properties: [R3, R7], duration: 3 s}
    expect: {R3: violated, R7: violated}
  - name: quorumOffByOne
    set: {n: 4, byzantine.0: {nodes: router 0, behaviours: [forgeNotices, equivocatePrePrepare, doubleCommit]}, mutant: quorumOffByOne, properties: [Agreement], requireCoverage: false, duration: 2 s}
    expect: {Agreement: violated}
