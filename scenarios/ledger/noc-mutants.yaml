name: noc-mutants
about: >-
  The ledger with one guard or one constant changed. Each case names the mutant, the property that catches it, and any
  others that it breaks; all else must hold. Each uses the smallest setting that shows the bug.
system: nocturne
n: 1
f: 0

clients:
  count: 1
  load: {rate: 2/s, commands: 2}
links:
  default: {delay: 1 ms}
stores:
  wal: {delay: 0 ms}
  ledger: {delay: 20 ms}
duration: 30 s

cases:
  - name: frozenSequence
    set: {mutant: frozenSequence}
    expect: {S1: violated, Spec:EventLedger: violated}

  - name: showBeforeDurable
    set: {mutant: showBeforeDurable}
    expect: {S2: violated}

  # Writes take so different times that one replica's anchor comes long before the next one's.
  - name: finalAtOneAnchor
    set:
      mutant: finalAtOneAnchor
      n: 4
      f: 1
      clients.load.commands: 20
      stores.ledger.delay: {uniform: [10 ms, 400 ms]}
    expect: {S2f: violated, Durability: [holds, violated], Spec:EventLedger: violated}

  # Two requests at one instant, in a batch each.
  - name: rawBatchTime
    set:
      mutant: rawBatchTime
      clients.lanes: 2
      clients.load: {pattern: burst, burst: 2, rate: 1/s, commands: 2}
      parameters: {batch: 1}
    expect: {L2: violated, Spec:EventLedger: violated}

  # Two requests at a time in one lane, over a link that holds some back.
  - name: skipLaneCheck
    set:
      mutant: skipLaneCheck
      clients.load: {pattern: burst, burst: 2, rate: 1/s, commands: 20}
      links.default.reorder: {chance: 50 %, by: 10 ms}
      parameters: {perLane: 2}
    expect: {L2c: violated, Spec:EventLedger: violated}

  # Two copies of the primary, each with a client and a group of its own.
  - name: quorumOffByOne
    set:
      mutant: quorumOffByOne
      n: 4
      f: 1
      clients: {count: 2, load: {commands: 1, together: true}}
      byzantine:
        - {nodes: replica 0, behaviours: [{kind: twins, side: [replica 3, client 1]}]}
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      L2c: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [vacuous, holds, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # Replicas 0 and 1 decide; replica 0 crashes before it has kept that, and comes back beside replica 2.
  - name: skipWAL
    set:
      mutant: skipWAL
      n: 3
      clients.load.commands: 1
      stores.ledger.delay: 100 ms
      partitions:
        - {from: 0 s, until: 50 ms, sides: [[replica 2], [replicas 0..1, client 0]]}
        - {from: 50 ms, until: 2 s, sides: [[replica 1], [replica 0, replica 2, client 0]]}
      crashes: [{node: replica 0, at: 50 ms, restart: 60 ms}]
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # Bits that flip on the way make commands that nobody has signed.
  - name: skipSignatureCheck
    set:
      mutant: skipSignatureCheck
      clients.load.commands: 20
      links.requests: {from: clients, to: replicas, corrupt: 50 %}
      parameters: {resendLimit: 800 ms}
    expect: {Validity: violated, L1: [holds, presumably-violated], Spec:EventLedger: violated}

  # A crash between the log of a proposal and its decision; the client has asked again before that.
  - name: skipExecutedCheck
    set:
      mutant: skipExecutedCheck
      clients.load.commands: 1
      stores: {wal: {delay: 500 ms}, ledger: {delay: 0 ms}}
      parameters: {retry: 300 ms}
      crashes: [{node: replica 0, at: 600 ms, restart: 700 ms}]
    expect: {Integrity: violated, OutcomeUnique: [holds, violated], Spec:EventLedger: violated}

  # Copies of requests that come after later ones, and after a checkpoint.
  - name: frozenFloors
    set:
      mutant: frozenFloors
      clients.load.commands: 20
      links.requests:
        {from: clients, to: replicas, delay: {empirical: [1 ms, 1 ms, 5 s]}, duplicate: 50 %}
      parameters: {window: 2, checkpoint: 2}
    expect: {OutcomeUnique: violated, Integrity: [holds, violated], Spec:EventLedger: violated}

  # A subscriber; a delivery that is held back is overtaken.
  - name: skipDeliveryOrder
    set:
      mutant: skipDeliveryOrder
      clients.load: {rate: 20/s, commands: 20}
      links.deliveries: {from: replicas, to: clients, reorder: {chance: 20 %, by: 500 ms}}
      parameters: {subscribers: 1, batch: 1}
    expect: {S3: violated, Spec:EventLedger: violated}

  # Requests that are lost.
  - name: neverRetry
    set:
      mutant: neverRetry
      clients.load.commands: 20
      links.requests: {from: clients, to: replicas, loss: 50 %}
    expect: {L1: presumably-violated, Spec:XavierPBFT: vacuous}

  # A partition that outlasts the longest timeout; the core stabilises before it ends.
  - name: unboundedBackoff
    set:
      mutant: unboundedBackoff
      clients.load.commands: 1
      partitions: [{from: 0 s, until: 25 s, sides: [replicas, clients]}]
      liveness: {after: 20 s, within: 5 s}
    expect: {L1t: violated, L1: [holds, presumably-violated]}

  # A client crashes, and forgets a request that no replica has received yet.
  - name: forgetsRequests
    set:
      mutant: forgetsRequests
      clients.load.commands: 1
      partitions: [{from: 0 s, until: 800 ms, sides: [replicas, clients]}]
      crashes: [{node: client 0, at: 100 ms, restart: 900 ms}]
    expect: {L1: presumably-violated, Spec:XavierPBFT: vacuous}

  # Requests that are altered on the way, and refused.
  - name: obeyRefusals
    set:
      mutant: obeyRefusals
      clients.load.commands: 20
      links.requests: {from: clients, to: replicas, corrupt: 50 %}
      parameters: {resendLimit: 800 ms}
    expect: {ReceiptComplete: presumably-violated, L1: [holds, presumably-violated]}

  # Four of seven decide, though two may be Byzantine.
  - name: majorityQuorum
    set: {mutant: majorityQuorum, n: 7, f: 2}
    expect: {QuorumIntersection: violated}

  # Each replica executes by its own clock: no two reach the same state.
  - name: ownClock
    set: {mutant: ownClock, n: 4, f: 1, links.default.delay: {uniform: [1 ms, 9 ms]}}
    expect:
      S4: violated
      L2: [holds, violated, vacuous]
      S1: [holds, violated]
      Integrity: [holds, violated]
      L1: [holds, presumably-violated]
      Spec:EventLedger: violated

  # Replica 3 hears of a slot when it is final with the others.
  - name: ownClockOnTransfer
    set:
      mutant: ownClockOnTransfer
      n: 4
      f: 1
      partitions: [{from: 0 s, until: 2 s, sides: [replica 3, [replicas 0..2, clients]]}]
    expect:
      MonotoneFinality: violated
      S4: violated
      L2: [holds, violated]
      S1: [holds, violated]
      Integrity: [holds, violated]
      Spec:EventLedger: violated

  # A checkpoint, and then a restart.
  - name: forgetsLedger
    set:
      mutant: forgetsLedger
      parameters: {window: 2, checkpoint: 2}
      crashes: [{node: replica 0, at: 10 s, restart: 11 s}]
    expect: {Durability: violated, Spec:EventLedger: violated}

  # Requests that are altered on the way: more than one in most intervals.
  - name: summaryPerRequest
    set:
      mutant: summaryPerRequest
      clients.load.commands: 20
      links.requests: {from: clients, to: replicas, corrupt: 50 %}
      parameters: {summary: 4 s, resendLimit: 800 ms}
    expect: {SummaryRate: violated}

  - name: summaryOfFirst
    set:
      mutant: summaryOfFirst
      clients.load.commands: 20
      links.requests: {from: clients, to: replicas, corrupt: 50 %}
      parameters: {summary: 4 s, resendLimit: 800 ms}
    expect: {SummaryRate: violated}

  # Replica 3 misses more slots than it may lag by, and heals with all others.
  - name: neverFetches
    set:
      mutant: neverFetches
      n: 4
      f: 1
      clients.load: {rate: 20/s, commands: 20}
      partitions: [{from: 0 s, until: 2 s, sides: [replica 3, [replicas 0..2, clients]]}]
      liveness: {core: replicas, after: 3 s, within: 5 s}
    expect: {LagBound: violated}

  # Replica 3 fetches the first slots. It keeps up from then on, so that no other property notices.
  - name: passiveAfterFetch
    set:
      mutant: passiveAfterFetch
      n: 4
      f: 1
      clients.load: {rate: 10/s, commands: 60}
      partitions: [{from: 0 s, until: 200 ms, sides: [replica 3, [replicas 0..2, clients]]}]
      liveness: {core: replicas, after: 1 s, within: 2 s}
    expect: {Participation: violated}

  # From here on the bug needs Byzantine nodes. The primary proposes two batches and commits to both; each side has a
  # vote from everybody.
  - name: skipVoteSignature
    set:
      mutant: skipVoteSignature
      n: 4
      f: 1
      byzantine:
        - nodes: replica 0
          behaviours:
            - equivocatePrePrepare
            - doubleCommit
            - {kind: badSignature, as: replicas 1..3}
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      Durability: [holds, vacuous, violated]
      MonotoneFinality: [holds, vacuous, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  - name: countEveryCommit
    set:
      mutant: countEveryCommit
      n: 4
      f: 1
      byzantine: [{nodes: replica 0, behaviours: [equivocatePrePrepare, doubleCommit]}]
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      Durability: [holds, vacuous, violated]
      MonotoneFinality: [holds, vacuous, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # One digest, two batches.
  - name: skipBatchDigest
    set:
      mutant: skipBatchDigest
      n: 4
      f: 1
      byzantine: [{nodes: replica 0, behaviours: [wrongDigest]}]
    expect:
      S1: violated
      S4: [holds, violated]
      Integrity: [holds, violated]
      Durability: [holds, vacuous, violated]
      MonotoneFinality: [holds, vacuous, violated]
      L1: [holds, presumably-violated]
      Spec:EventLedger: violated

  - name: slotsUncertified
    set:
      mutant: slotsUncertified
      n: 4
      f: 1
      byzantine: [{nodes: replica 3, behaviours: [lieState]}]
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      Durability: [holds, vacuous, violated]
      MonotoneFinality: [holds, vacuous, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # A backup sends the client made-up outcomes, which arrive first.
  - name: believeOneWord
    set:
      mutant: believeOneWord
      n: 4
      f: 1
      links.others: {from: replicas 0..2, to: clients, delay: 30 ms}
      byzantine: [{nodes: replica 3, behaviours: [forgeReceipt]}]
    expect: {S2: violated}

  - name: countWordsTwice
    set:
      mutant: countWordsTwice
      n: 4
      f: 1
      links.others: {from: replicas 0..2, to: clients, delay: 30 ms}
      byzantine: [{nodes: replica 3, behaviours: [forgeReceipt]}]
    expect: {S2: violated}

  - name: skipWordSignature
    set:
      mutant: skipWordSignature
      n: 4
      f: 1
      links.others: {from: replicas 0..2, to: clients, delay: 30 ms}
      byzantine:
        - nodes: replica 3
          behaviours: [forgeReceipt, {kind: badSignature, as: replica 1}]
    expect: {S2: violated}

  - name: skipProofSignatures
    set:
      mutant: skipProofSignatures
      n: 4
      f: 1
      links.others: {from: replicas 0..2, to: clients, delay: 30 ms}
      byzantine: [{nodes: replica 3, behaviours: [forgeReceipt]}]
    expect: {S2f: violated, S2: [holds, violated], Durability: [holds, vacuous, violated]}

  - name: skipOutcomePath
    set:
      mutant: skipOutcomePath
      n: 4
      f: 1
      links.others: {from: replicas 0..2, to: clients, delay: 30 ms}
      byzantine: [{nodes: replica 3, behaviours: [forgeReceipt]}]
    expect: {S2f: violated, S2: [holds, violated], Durability: [holds, vacuous, violated]}

  - name: skipHeaderChain
    set:
      mutant: skipHeaderChain
      n: 4
      f: 1
      links.others: {from: replicas 0..2, to: clients, delay: 30 ms}
      byzantine: [{nodes: replica 3, behaviours: [forgeReceipt]}]
    expect: {S2f: violated, S2: [holds, violated], Durability: [holds, vacuous, violated]}

expect:
  S1: [holds, vacuous]
  S2: [holds, vacuous]
  S2f: [holds, vacuous]
  L2: [holds, vacuous]
  L2c: [holds, vacuous]
  Agreement: [holds, vacuous]
  Validity: [holds, vacuous]
  Integrity: [holds, vacuous]
  OutcomeUnique: [holds, vacuous]
  S3: [holds, vacuous]
  S4: [holds, vacuous]
  S5: [holds, vacuous]
  I3: [holds, vacuous]
  L1: [holds, vacuous]
  L1t: [holds, vacuous]
  ReceiptComplete: [holds, vacuous]
  QuorumIntersection: holds
  Durability: [holds, vacuous]
  MonotoneFinality: [holds, vacuous]
  ViewMonotone: [holds, vacuous]
  LagBound: [holds, vacuous]
  SummaryRate: [holds, vacuous]
  Participation: [holds, vacuous]
