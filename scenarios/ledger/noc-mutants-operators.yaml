name: noc-mutants-operators
about: >-
  The mutants of Magneto, the modes, Phoenix's halt and Shadowcat. Each case names the mutant and the property that
  catches it. The same case without its mutant violates nothing.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 1
  load: {rate: 10/s, commands: 20}
links:
  default: {delay: 5 ms}
stores:
  ledger: {delay: 20 ms}
duration: 12 s

let:
  modes: {modes: true, tick: 100 ms, storeLatency: 20 ms}
  slowStore: [{kind: delay, nodes: replica 3, until: 1 s, by: 100 ms}]
  # A real fork after one second. Only the properties that hold beyond the fault bound are checked.
  fork: {nodes: replicas 0..1, from: 1 s, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}
  beyond: [NoFalseHalt, HaltSpreads, Accountable, I4, EpochUnique, CutReceipts, HaltEnds]
  twoClients: {count: 2, load: {rate: 10/s, commands: 20, together: true}}

cases:
  # Without a payload, each command adds to a counter.
  - name: appliesWhenProposing
    set: {mutant: appliesWhenProposing, clients.payload: 0 B, parameters: {domains: 2, sessions: 2}, properties: [I2]}
    expect: {I2: violated}
  - name: quarantinesLaggards
    set:
      mutant: quarantinesLaggards
      parameters: {coherence: true, lag: 2}
      pauses: [{node: replica 3, at: 100 ms, until: 1 s}]
    expect: {NoFalseQuarantine: violated}

  - name: votesWhenDegraded
    set: {mutant: votesWhenDegraded, parameters: $modes, stores.ledger.faults: $slowStore}
    expect: {ModeAuthority: violated, Spec:Hysteresis: violated}
  - name: showsUnfinalWhenVerifying
    set:
      mutant: showsUnfinalWhenVerifying
      parameters: $modes
      stores.ledger.faults: $slowStore
      clients.load.commands: 50
    expect: {ModeAuthority: violated, Spec:Hysteresis: violated}
  # The failures stop soon, so that only the hold time delays the return.
  - name: noHold
    set:
      mutant: noHold
      parameters: {modes: true, tick: 100 ms, storeLatency: 20 ms, hold: 30}
      stores.ledger.faults: $slowStore
    expect: {NoFlap: violated, Spec:Hysteresis: violated}
  - name: votersOnlyDegraded
    set: {mutant: votersOnlyDegraded, parameters: $modes, stores.ledger.faults: $slowStore}
    expect: {ModeReturn: presumably-violated, Spec:Hysteresis: violated}
  # The Byzantine replica sends a false ANCHOR on every tick.
  - name: peerBlame
    set:
      mutant: peerBlame
      parameters: {modes: true}
      byzantine: [{nodes: replica 3, behaviours: [forgeHealth]}]
      duration: 60 s
      properties: [ModeReturn]
    expect: {ModeReturn: presumably-violated, Spec:Hysteresis: violated}

  - name: haltsUnverified
    set:
      mutant: haltsUnverified
      parameters: {governors: 1}
      byzantine: [{nodes: replica 3, behaviours: [falseHalt]}]
      properties: [NoFalseHalt]
    expect: {NoFalseHalt: violated}
  # Replicas 0 to 2 fork the ledger and are removed. Then replica 3 sends the old proof again.
  - name: haltsOnOldProof
    set:
      mutant: haltsOnOldProof
      n: 7
      f: 2
      unsafe: true
      parameters: {governors: 1}
      clients: $twoClients
      byzantine:
        - {nodes: replicas 0..2, from: 1 s, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}
        - {nodes: replica 6, from: 3 s, behaviours: [falseHalt]}
      properties: [NoFalseHalt]
    expect: {NoFalseHalt: violated}
  # Replica 6 is down during the fork, so only a HALTPROOF or the governors can stop it.
  - name: haltsSilently
    set:
      mutant: haltsSilently
      n: 7
      f: 2
      unsafe: true
      parameters: {governors: 1}
      clients: $twoClients
      byzantine:
        - {nodes: replicas 0..3, from: 1 s, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}
        - {nodes: replicas 0..3, from: 1500 ms, behaviours: [silent]}
      crashes: [{node: replica 6, at: 900 ms, restart: 2 s}]
      properties: [HaltSpreads]
    expect: {HaltSpreads: presumably-violated}
  - name: accusesAllSigners
    set: {mutant: accusesAllSigners, unsafe: true, parameters: {governors: 1}, clients: $twoClients, byzantine: [$fork], properties: $beyond}
    expect: {Accountable: violated}
  - name: resumesFromGenesis
    set: {mutant: resumesFromGenesis, unsafe: true, parameters: {governors: 1}, clients: $twoClients, byzantine: [$fork], properties: $beyond}
    expect: {I4: violated}
  - name: resumesOnOneSignature
    set:
      mutant: resumesOnOneSignature
      unsafe: true
      parameters: {governors: 3}
      clients: $twoClients
      byzantine: [$fork, {nodes: governor 2, behaviours: [forgeResume]}]
      properties: $beyond
    expect: {EpochUnique: violated}
  # Each side makes its own slots final, until the sides meet.
  - name: cutsWithoutReceipts
    set:
      mutant: cutsWithoutReceipts
      n: 5
      f: 0
      quorum: 3
      unsafe: true
      parameters: {governors: 1}
      clients: $twoClients
      byzantine: [{nodes: replica 0, behaviours: [{kind: twins, side: [replicas 3..4, client 1]}]}]
      partitions: [{until: 1 s, sides: [[replicas 1..2, client 0], [replicas 3..4, client 1]]}]
      properties: $beyond
    expect: {CutReceipts: violated}
  - name: waitsForAllReports
    set:
      mutant: waitsForAllReports
      unsafe: true
      parameters: {governors: 1}
      clients: $twoClients
      byzantine: [$fork, {nodes: replicas 0..1, behaviours: [{kind: silent, to: governors}]}]
      properties: $beyond
    expect: {HaltEnds: presumably-violated, NoFalseHalt: vacuous, I4: vacuous, EpochUnique: vacuous, CutReceipts: vacuous}

  - name: servesObservers
    set: {mutant: servesObservers, parameters: {observers: 1}, byzantine: [{nodes: observer 0, behaviours: [meddle]}]}
    expect: {I5: violated}
  - name: showsObserversUnstored
    set: {mutant: showsObserversUnstored, parameters: {observers: 1}}
    expect: {ObservedDurable: violated}
