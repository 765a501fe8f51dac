name: noc-mutants-reads
about: >-
  The mutants of teleports, subscribers and reads. As in 'noc-mutants', each case names the property that catches its
  mutant, and any others that it breaks; all else must hold.
system: nocturne
n: 1
f: 0
crypto: ideal

clients:
  count: 1
  load: {rate: 5/s, commands: 4, together: true}
links:
  default: {delay: 1 ms}
stores:
  wal: {delay: 0 ms}
  ledger: {delay: 20 ms}
duration: 10 s

cases:
  # Two rivals for one object: the loser's teleport is refused.
  - name: movesBeforeCheck
    set: {mutant: movesBeforeCheck, clients.count: 2, parameters: {objects: 1}}
    expect: {I1: violated, Conservation: holds, NoDoubleTeleport: [holds, violated], Spec:EventLedger: violated}
  - name: takesBeforeCheck
    set: {mutant: takesBeforeCheck, clients.count: 2, parameters: {objects: 1}}
    expect: {I1: holds, Conservation: violated, NoDoubleTeleport: holds, Spec:EventLedger: violated}
  # The second client's first teleport arrives when the object is back on its first node.
  - name: skipObjectVersion
    set:
      mutant: skipObjectVersion
      clients.count: 2
      parameters: {objects: 1, virtualNodes: 2}
      partitions: [{from: 0 s, until: 2 s, sides: [replicas, client 1]}]
    expect: {I1: holds, Conservation: holds, NoDoubleTeleport: violated, Spec:EventLedger: violated}

  # The first history comes from a Byzantine replica, and lacks its first event.
  - name: trustsHistory
    set:
      mutant: trustsHistory
      n: 4
      f: 1
      parameters: {subscribers: 1, handover: true, joinAfter: 2 s}
      byzantine: [{nodes: replica 0, behaviours: [forgeHistory]}]
    expect: {S3: violated, Delivery: presumably-violated, Spec:EventLedger: violated}
  # A SUBSCRIBE crosses the DELIVER of an event, so the history has that event too.
  - name: keepsOverlap
    set:
      mutant: keepsOverlap
      links.default.delay: 20 ms
      parameters: {subscribers: 1, handover: true, poll: 25 ms}
      duration: 2 s
    expect: {S3: violated, Delivery: holds, Spec:EventLedger: violated}
  # The DELIVER of the last event is lost.
  - name: subscribesOnce
    set:
      mutant: subscribesOnce
      parameters: {subscribers: 1, handover: true}
      partitions: [{from: 610 ms, until: 700 ms, sides: [replicas, clients]}]
    expect: {S3: holds, Delivery: presumably-violated}

  # After the restart, the last slot is applied again.
  - name: cursorAfterView
    set:
      mutant: cursorAfterView
      parameters: {reads: 1}
      crashes: [{node: replica 0, at: 300 ms, restart: 350 ms}]
    expect: {NoSilentDrop: violated, RYFW: [holds, violated], TrueAnswer: vacuous, ReadsComplete: holds}
  - name: dropsUnknownEvents
    set: {mutant: dropsUnknownEvents, parameters: {reads: 1, openEvery: 2}}
    expect: {NoSilentDrop: violated, RYFW: holds, TrueAnswer: vacuous, ReadsComplete: holds}
  - name: stopsOnStoreError
    set:
      mutant: stopsOnStoreError
      parameters: {reads: 1}
      stores.views: {faults: [{kind: unavailable, nodes: replica 0, from: 100 ms, until: 300 ms}]}
    expect: {NoSilentDrop: holds, RYFW: holds, TrueAnswer: vacuous, ReadsComplete: presumably-violated}
  - name: staleCache
    set: {mutant: staleCache, parameters: {reads: 1, keys: 1}}
    expect: {NoSilentDrop: holds, RYFW: violated, TrueAnswer: vacuous, ReadsComplete: holds}
  # The view is written more slowly than the client asks.
  - name: forgetsSessionToken
    set: {mutant: forgetsSessionToken, parameters: {reads: 1}, stores.views: {delay: 50 ms}}
    expect: {NoSilentDrop: holds, RYFW: violated, TrueAnswer: vacuous, ReadsComplete: holds}

  # A Byzantine replica answers first.
  - name: believeOneAnswer
    set:
      mutant: believeOneAnswer
      n: 4
      f: 1
      parameters: {reads: 1, trust: quorum}
      byzantine: [{nodes: replica 0, behaviours: [forgeAnswer]}]
    expect: {NoSilentDrop: holds, RYFW: violated, TrueAnswer: violated, ReadsComplete: holds}
  - name: skipAnswerSignature
    set:
      mutant: skipAnswerSignature
      n: 4
      f: 1
      parameters: {reads: 1, trust: quorum}
      byzantine: [{nodes: replica 0, behaviours: [forgeAnswer]}]
    expect: {NoSilentDrop: holds, RYFW: violated, TrueAnswer: violated, ReadsComplete: holds}
  - name: skipStatePath
    set:
      mutant: skipStatePath
      n: 4
      f: 1
      parameters: {reads: 1, trust: proof}
      byzantine: [{nodes: replica 0, behaviours: [forgeAnswer]}]
    expect: {NoSilentDrop: holds, RYFW: violated, TrueAnswer: violated, ReadsComplete: holds}
  - name: skipStateFinality
    set:
      mutant: skipStateFinality
      n: 4
      f: 1
      parameters: {reads: 1, trust: proof}
      byzantine: [{nodes: replica 0, behaviours: [forgeAnswer]}]
    expect: {NoSilentDrop: holds, RYFW: violated, TrueAnswer: violated, ReadsComplete: holds}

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
