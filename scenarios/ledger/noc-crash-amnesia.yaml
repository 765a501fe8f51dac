name: noc-crash-amnesia
about: >-
  Why replicas log their votes. The primary equivocates: it proposes one batch to replicas 1 and 2 and another to
  replica 3, and later sends each side the other batch too. Replica 2 votes for the first batch, which is decided. It
  crashes when only its log is durable, and restarts. Without the log it then helps to decide the second batch for the
  same slot; with the log it does not.
system: nocturne
n: 4
f: 1

clients:
  count: 1
  load: {rate: 1/s, commands: 1}
links:
  default: {delay: {uniform: [4 ms, 6 ms]}}
stores:
  wal: {delay: 1 ms}
  ledger: {delay: 1 s}
parameters: {resend: 200 ms}
byzantine:
  - nodes: replica 0
    behaviours:
      - {kind: equivocatePrePrepare, side: replica 3, swap: 150 ms}
      - doubleCommit
crashes: [{node: replica 2, at: 40 ms, restart: 140 ms}]
duration: 20 s
seeds: 1..20

cases:
  - {name: repaired}
  - name: skipWAL
    set: {mutant: skipWAL}
    expect:
      Agreement: violated
      S1: [holds, vacuous, violated]
      S2: [holds, vacuous, violated]
      S2f: [holds, vacuous, violated]
      Integrity: [holds, vacuous, violated]
      S4: [holds, vacuous, violated]
      Durability: [holds, vacuous, violated]
      MonotoneFinality: [holds, vacuous, violated]
      L1: [holds, vacuous, presumably-violated]
      OutcomeUnique: [holds, vacuous, violated]
      L2: [holds, vacuous, violated]
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated
  # The lemmas fail earlier: at the second vote, and at the second certificate.
  - name: skipWAL-lemmas
    set: {mutant: skipWAL, properties: [OneVote, OneCertificate], expect: {}}
    expect: {OneVote: violated, OneCertificate: violated, Spec:XavierPBFT: violated, Spec:EventLedger: violated}
  # The primary pauses, and replica 2 forgets the new view. It is the one faulty replica, so nothing breaks.
  - name: forgets-its-view
    set:
      byzantine: [{nodes: replica 2, behaviours: [amnesia]}]
      pauses: [{node: replica 0, at: 0 ms, until: 3 s}]
      crashes: [{node: replica 2, at: 5 s, restart: 6 s}]
      expect: {}
    expect: {Agreement: holds, S1: holds, L1: holds, faults.amnesia.effective: at least 1}

expect:
  Agreement: holds
  S1: holds
  S2: holds
  S2f: holds
  L2: [holds, vacuous]
  L2c: [holds, vacuous]
  Validity: holds
  Integrity: holds
  OutcomeUnique: holds
  faults.equivocatePrePrepare.effective: at least 3
