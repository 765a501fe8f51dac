name: noc-specs
about: >-
  Every step of the ledger's nodes, checked against the modules EventLedger and Hysteresis. Together, the cases reach
  every action of both.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 2
  load: {rate: 10/s, commands: 30, together: true}
links:
  default: {delay: {uniform: [2 ms, 10 ms]}}
stores:
  ledger: {delay: 60 ms}
parameters:
  {modes: true, tick: 100 ms, healthWindow: 3, hold: 2, recoverAfter: 1, normalAfter: 8, degradeAt: 2, window: 4, checkpoint: 2,
   resend: 100 ms, retry: 200 ms, askAll: true, subscribers: 1, objects: 1, teleportEvery: 3}
duration: 8 s
seeds: 1..5
properties: [Spec:EventLedger, Spec:Hysteresis]

cases:
  # Replica 3 degrades and returns. Then it crashes with slots that are not durable, and needs a snapshot.
  - name: faults
    set:
      stores.ledger.faults: [{kind: unavailable, nodes: replica 3, from: 200 ms, until: 500 ms}]
      links.default.loss: 5 %
      pauses: [{node: replica 3, at: 1200 ms, until: 1500 ms}]
      crashes: [{node: replica 3, at: 2050 ms, restart: 3 s}]
  # Old votes count again after a restart.
  - name: late-votes
    set:
      links.default.duplicate: 50 %
      links.default.reorder: {chance: 50 %, by: 600 ms}
      clients.load.commands: 2
      crashes: [{node: replicas, at: 1 s, restart: 1010 ms}]
      duration: 3 s
  # A Byzantine client reuses and skips numbers, and opens some sessions twice.
  - name: conflicts
    set:
      byzantine: [{nodes: client 1, behaviours: [doubleSubmit]}]
      parameters.openEvery: 2
      links.default.reorder: {chance: 50 %, by: 30 ms}
      clients.load.commands: 16
      duration: 3 s
  # Two Byzantine replicas sign a false result before the slot is final. The correct ones count that as a failure.
  - name: outvoted
    set:
      unsafe: true
      byzantine: [{nodes: replicas 0..1, behaviours: [forgeHealth]}]
      stores.ledger.faults: [{kind: delay, nodes: replicas 2..3, by: 300 ms}]
      clients.load.commands: 2
      duration: 2 s
      properties: [Spec:Hysteresis]
  # The replicas halt and resume. EventLedger allows no fork, so it is left out.
  - name: fork
    set:
      unsafe: true
      parameters.governors: 1
      byzantine: [{nodes: replicas 0..1, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}]
      clients.load.commands: 5
      duration: 4 s
      properties: [Spec:Hysteresis]
    # Every step is one of XavierPBFT, but its invariant Agreement fails beyond f.
    expect: {Spec:XavierPBFT: violated}
