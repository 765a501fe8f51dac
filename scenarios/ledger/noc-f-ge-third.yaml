name: noc-f-ge-third
about: >-
  How many Byzantine replicas the ledger tolerates. An equivocating primary and its colluders vote for whatever each
  correct replica has accepted, and sign anything with their own keys. Up to f of n = 3f + 1 do no harm, whatever the
  network does. With one more, or with quorums that share only a Byzantine replica, two correct replicas decide
  different batches for one slot.
system: nocturne
n: 4
f: 1

clients:
  count: 2
  load: {rate: 4/s, commands: 20, together: true}
links:
  default: {delay: {uniform: [1 ms, 20 ms]}, loss: 1 %}
stores:
  wal: {delay: 1 ms}
  ledger: {delay: 20 ms}
duration: 20 s
seeds: 1..200

byzantine:
  - nodes: [replica 0]
    behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]

cases:
  - {name: n4-byzantine0, set: {byzantine: []}}
  - {name: n4-byzantine1}
  - {name: n7-byzantine2, set: {n: 7, f: 2, byzantine.0.nodes: replicas 0..1}}
  - {name: n10-byzantine3, set: {n: 10, f: 3, byzantine.0.nodes: replicas 0..2}}
  - name: n4-byzantine2
    set: {unsafe: true, byzantine.0.nodes: replicas 0..1}
    expect:
      Agreement: violated
      S1: [holds, vacuous, violated]
      S2: [holds, vacuous, violated]
      S2f: [holds, vacuous, violated]
      L2: [holds, vacuous, violated]
      L2c: [holds, vacuous, violated]
      Integrity: [holds, vacuous, violated]
      OutcomeUnique: [holds, vacuous, violated]
      S4: [holds, vacuous, violated]
      Durability: [holds, vacuous, violated]
      MonotoneFinality: [holds, vacuous, violated]
      L1: [holds, vacuous, presumably-violated]
      ReceiptComplete: [holds, vacuous, presumably-violated]
  - name: n3-byzantine1
    set: {n: 3, quorum: 2, unsafe: true}
    expect:
      QuorumIntersection: violated
      faults.doublePrepare.injected: 0  # A primary sends no PREPARE.
      Agreement: violated
      S1: [holds, vacuous, violated]
      S2: [holds, vacuous, violated]
      S2f: [holds, vacuous, violated]
      L2: [holds, vacuous, violated]
      L2c: [holds, vacuous, violated]
      Integrity: [holds, vacuous, violated]
      OutcomeUnique: [holds, vacuous, violated]
      S4: [holds, vacuous, violated]
      Durability: [holds, vacuous, violated]
      MonotoneFinality: [holds, vacuous, violated]
      L1: [holds, vacuous, presumably-violated]
      ReceiptComplete: [holds, vacuous, presumably-violated]
  - name: n5-quorum3-byzantine1
    set: {n: 5, quorum: 3, unsafe: true}
    expect:
      QuorumIntersection: violated
      faults.doublePrepare.injected: 0  # A primary sends no PREPARE.
      Agreement: violated
      S1: [holds, vacuous, violated]
      S2: [holds, vacuous, violated]
      S2f: [holds, vacuous, violated]
      L2: [holds, vacuous, violated]
      L2c: [holds, vacuous, violated]
      Integrity: [holds, vacuous, violated]
      OutcomeUnique: [holds, vacuous, violated]
      S4: [holds, vacuous, violated]
      Durability: [holds, vacuous, violated]
      MonotoneFinality: [holds, vacuous, violated]
      L1: [holds, vacuous, presumably-violated]
      ReceiptComplete: [holds, vacuous, presumably-violated]

expect:
  Agreement: holds
  S1: holds
  S2: holds
  S2f: holds
  L2: holds
  L2c: holds
  Validity: holds
  Integrity: holds
  OutcomeUnique: holds
