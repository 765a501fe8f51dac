name: noc-mutants-views
about: >-
  Mutants of view change and state transfer. Each case names the mutant, the property that catches it, and any others
  that it breaks; all else must hold. Links take 10 ms, so each phase has its own instant: request 10 ms, PREPREPARE
  20 ms, PREPARE 30 ms, COMMIT 40 ms. A partition of a few milliseconds thus drops the votes of one phase. Resends
  come late. At 60 ms all replicas receive the request, and at 560 ms they time out.
system: nocturne
n: 4
f: 1

clients:
  count: 1
  load: {rate: 1/s, commands: 1}
links:
  default: {delay: 10 ms}
stores:
  wal: {delay: 0 ms}
  ledger: {delay: 100 ms}
parameters: {retry: 50 ms, resend: 10 s}
duration: 60 s

cases:
  # COMMITs reach replica 3 only. It decides, and is cut off; the others are prepared, and change the view.
  - name: noPreparedCarry
    set:
      mutant: noPreparedCarry
      partitions:
        - {from: 25 ms, until: 35 ms, sides: [replica 0, replica 1, replica 2]}
        - {from: 45 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  - name: hidesPrepared
    set:
      mutant: hidesPrepared
      partitions:
        - {from: 25 ms, until: 35 ms, sides: [replica 0, replica 1, replica 2]}
        - {from: 45 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # No PREPARE reaches replicas 0 to 2, so that none of them is prepared. Replica 3 decides all the same, for COMMITs
  # leave with PREPAREs, and is cut off.
  - name: commitWithoutPrepared
    set:
      mutant: commitWithoutPrepared
      partitions:
        - {from: 15 ms, until: 35 ms, sides: [replica 0, replica 1, replica 2]}
        - {kind: one-way, from: 15 ms, until: 35 ms, sides: [replica 3, [replicas 0..2]]}
        - {from: 35 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # Replica 0 alone is prepared in view 0, and cut off before it can say so. In view 1 replica 3 alone decides
  # another batch, which replicas 1 and 2 are prepared for, and is cut off. Replica 0 comes back, hears of view 1
  # when it proposes a second command in view 0, and changes to view 2 with replicas 1 and 2.
  - name: carriesLowestView
    set:
      mutant: carriesLowestView
      clients.lanes: 2
      clients.load.commands: 2
      partitions:
        - {from: 15 ms, until: 25 ms, sides: [replica 1, replica 2, replica 3]}
        - {from: 25 ms, until: 950 ms, sides: [replica 0, [replicas 1..3, client 0]]}
        - {from: 585 ms, until: 595 ms, sides: [replica 1, replica 2]}
        - {from: 605 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
    expect:
      S5: violated
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # The same. The primary of view 2 chooses the batch of view 1, and replica 0 that of view 0.
  - name: prefersOwnBatch
    set:
      mutant: prefersOwnBatch
      clients.lanes: 2
      clients.load.commands: 2
      partitions:
        - {from: 15 ms, until: 25 ms, sides: [replica 1, replica 2, replica 3]}
        - {from: 25 ms, until: 950 ms, sides: [replica 0, [replicas 1..3, client 0]]}
        - {from: 585 ms, until: 595 ms, sides: [replica 1, replica 2]}
        - {from: 605 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
    expect: {I3: violated, S5: violated}

  # The PREPAREs of view 0 and the first VIEWCHANGEs are lost. Both are resent 600 ms later, the PREPAREs only by
  # replicas that still vote in view 0. Replicas 0, 2 and 3 then commit, and only replica 3 decides. At the same time
  # the VIEWCHANGEs, which carry no certificate, begin view 1. Replica 1 has no part in view 0.
  - name: votesInOldView
    set:
      mutant: votesInOldView
      parameters: {retry: 50 ms, resend: 600 ms}
      partitions:
        - {from: 5 ms, until: 15 ms, sides: [replica 0, replica 1]}
        - {from: 15 ms, until: 25 ms, sides: [replica 0, replica 1, replica 2, replica 3]}
        - {from: 555 ms, until: 575 ms, sides: [replica 0, replica 1, replica 2, replica 3]}
        - {kind: one-way, from: 1165 ms, until: 1175 ms, sides: [replica 0, [replicas 1..2]]}
        - {kind: one-way, from: 1165 ms, until: 1175 ms, sides: [replica 2, [replicas 0..1]]}
        - {from: 1185 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # The primary is dead, view 1 begins; then a replica restarts.
  - name: forgetsViewOnRestart
    set:
      mutant: forgetsViewOnRestart
      crashes:
        - {node: replica 0, at: 0 ms}
        - {node: replica 2, at: 1 s, restart: 2 s}
    expect: {ViewMonotone: violated, Spec:XavierPBFT: violated}

  # From here on one replica is Byzantine. The primary equivocates, and later sends each side the other batch. Replica 3
  # gets it late, misses the first votes, and mistakes the second batch for the first.
  - name: acceptsTwoDigests
    set:
      mutant: acceptsTwoDigests
      stores.ledger.delay: 1 s
      links.default.delay: 1 ms
      links.slow: {from: replica 0, to: replica 3, delay: 100 ms}
      partitions: [{kind: one-way, from: 0 s, until: 40 ms, sides: [[replicas 1..2], replica 3]}]
      byzantine:
        - {nodes: replica 0, behaviours: [{kind: equivocatePrePrepare, side: replica 3, swap: 50 ms}]}
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      Durability: [holds, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # Replica 1 is Byzantine. It helps replica 3 to decide, which is then cut off. It begins view 1 as if nothing were
  # prepared: its NEWVIEW omits the batch, or has too few or forged VIEWCHANGEs. Then it proposes another batch.
  - name: newViewUnchecked
    set:
      mutant: newViewUnchecked
      partitions:
        - {kind: one-way, from: 15 ms, until: 45 ms, sides: [replica 1, [replica 0, replica 2]]}
        - {from: 25 ms, until: 35 ms, sides: [replica 0, replica 1, replica 2]}
        - {kind: one-way, from: 25 ms, until: 35 ms, sides: [replica 3, replica 1]}
        - {from: 45 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
      byzantine:
        - nodes: replica 1
          behaviours: [forgeNewView, {kind: equivocatePrePrepare, side: [replica 0, replica 2]}, doubleCommit]
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      Durability: [holds, vacuous, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  - name: viewChangeUnsigned
    set:
      mutant: viewChangeUnsigned
      partitions:
        - {kind: one-way, from: 15 ms, until: 45 ms, sides: [replica 1, [replica 0, replica 2]]}
        - {from: 25 ms, until: 35 ms, sides: [replica 0, replica 1, replica 2]}
        - {kind: one-way, from: 25 ms, until: 35 ms, sides: [replica 3, replica 1]}
        - {from: 45 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
      byzantine:
        - nodes: replica 1
          behaviours: [forgeNewView, {kind: equivocatePrePrepare, side: [replica 0, replica 2]}, doubleCommit]
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      Durability: [holds, vacuous, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # Here replica 2 is not prepared, so two VIEWCHANGEs may carry no certificate.
  - name: newViewBelowQuorum
    set:
      mutant: newViewBelowQuorum
      partitions:
        - {kind: one-way, from: 15 ms, until: 45 ms, sides: [replica 1, [replica 0, replica 2]]}
        - {from: 25 ms, until: 35 ms, sides: [replica 0, replica 1, replica 2]}
        - {kind: one-way, from: 25 ms, until: 35 ms, sides: [replica 3, replica 1]}
        - {kind: one-way, from: 15 ms, until: 25 ms, sides: [replica 3, replica 2]}
        - {from: 45 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
      byzantine:
        - nodes: replica 1
          behaviours: [forgeNewView, {kind: equivocatePrePrepare, side: [replica 0, replica 2]}, doubleCommit]
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      Durability: [holds, vacuous, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # Replica 2 is Byzantine: it claims to be prepared for a batch that only it knows.
  - name: preparedUnproved
    set:
      mutant: preparedUnproved
      partitions:
        - {from: 25 ms, until: 35 ms, sides: [replica 0, replica 1, replica 2]}
        - {from: 45 ms, until: 5 s, sides: [replica 3, [replicas 0..2, client 0]]}
      byzantine: [{nodes: replica 2, behaviours: [claimPrepared]}]
    expect:
      Agreement: violated
      S1: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      Durability: [holds, vacuous, violated]
      L1: [holds, presumably-violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated

  # Replica 3 is Byzantine, and receives proposals first. A replica that mistakes its proposal for the primary's cannot
  # prove it to others: neither batch is decided, and no VIEWCHANGE is accepted.
  - name: acceptsAnyPrimary
    set:
      mutant: acceptsAnyPrimary
      links.slow: {from: replica 0, to: replicas 1..2, delay: 100 ms}
      byzantine: [{nodes: replica 3, behaviours: [usurp]}]
    expect: {L1: presumably-violated, Spec:XavierPBFT: violated}

  # Replica 3 misses more than a window, and asks a Byzantine node.
  - name: transferUnchecked
    set:
      mutant: transferUnchecked
      clients.load: {rate: 10/s, commands: 20}
      parameters: {resend: 200 ms, window: 4, checkpoint: 2}
      partitions: [{from: 0 s, until: 1 s, sides: [replica 3, [replicas 0..2, client 0]]}]
      byzantine: [{nodes: replica 1, behaviours: [lieState]}]
    expect:
      S1: violated
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      Durability: [holds, violated]
      L1: [holds, presumably-violated]
      Spec:EventLedger: violated

  - name: staleCheckpointAccepted
    set:
      mutant: staleCheckpointAccepted
      clients.load: {rate: 10/s, commands: 20}
      parameters: {resend: 200 ms, window: 4, checkpoint: 2}
      partitions: [{from: 0 s, until: 1 s, sides: [replica 3, [replicas 0..2, client 0]]}]
      byzantine: [{nodes: replica 1, behaviours: [lieState]}]
    expect:
      S1: violated
      L2c: [holds, violated]
      S4: [holds, violated]
      Integrity: [holds, violated]
      MonotoneFinality: [holds, violated]
      Durability: [holds, violated]
      L1: [holds, presumably-violated]
      Spec:EventLedger: violated

  # From here on the cluster stands still. The primary is dead in all of these but one.
  - name: neverViewChange
    set: {mutant: neverViewChange, crashes: [{node: replica 0, at: 0 ms}]}
    expect: {L1: presumably-violated, Spec:XavierPBFT: vacuous}

  # Replica 3 does not hear of the command.
  - name: noJoin
    set:
      mutant: noJoin
      crashes: [{node: replica 0, at: 0 ms}]
      partitions: [{kind: permanent, sides: [replica 3, client 0]}]
    expect: {L1: presumably-violated}

  - name: noViewTimer
    set: {mutant: noViewTimer, n: 7, f: 2, crashes: [{node: replicas 0..1, at: 0 ms}]}
    expect: {L1: presumably-violated}

  # A message takes longer than a view's timeout.
  - name: noTimeoutDoubling
    set:
      mutant: noTimeoutDoubling
      links.among-replicas: {from: replicas, to: replicas, delay: 600 ms}
    expect: {L1: presumably-violated}

  # NEWVIEW does not reach replica 3, which the quorum needs. The others have a long timeout in view 1.
  - name: neverResendsNewView
    set:
      mutant: neverResendsNewView
      parameters: {retry: 50 ms, resend: 500 ms, requestTimeout: 20 s, timeoutLimit: 10 min}
      crashes: [{node: replica 0, at: 0 ms}]
      partitions: [{kind: one-way, from: 20 s, until: 20200 ms, sides: [[replicas 1..2], replica 3]}]
      duration: 50 s
    expect: {L1: presumably-violated}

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
