name: noc-fork-faults
about: >-
  Forks beyond the fault bound, with the other faults drawn from each seed: loss, crashes of replicas, governors and
  clients, failing stores. The correct replicas halt, name only Byzantine replicas, and
  continue with one history that keeps every uncontested slot.
system: nocturne
n: 4
f: 1
unsafe: true
crypto: ideal

clients:
  count: 2
  lanes: 2
  load: {rate: 10/s, commands: 30, together: true}
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
stores:
  ledger: {delay: 20 ms}
  epochs:
    faults: [{kind: unavailable, until: 5 s, chance: 50 %}]
parameters:
  governors: 3
  review: 500 ms
  window: 8
  checkpoint: 4
  retry: 200 ms
  resend: 250 ms
  resendLimit: 1 s
  timeoutLimit: 2 s
byzantine:
  - {nodes: replicas 0..1, from: 1 s, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}
crashes:
  - {node: replica 2, at: 1 s, restart: 3 s}
  - {node: replica 3, at: 4 s, restart: 5 s}
  - {node: governor 0, at: 1 s, restart: 3 s}
  - {node: client 0, at: 1 s, restart: 3 s}
duration: 60 s
seeds: 1..20
properties: [Agreement, L1, Validity, NoFalseHalt, HaltSpreads, Accountable, I4, CutReceipts, HaltEnds, EpochUnique]

draw:
  byzantine.0.from: {between: [0 ms, 1 s]}
  links.default.loss: {chance: 50 %, between: [0 %, 10 %]}
  links.default.duplicate: {chance: 30 %, between: [0 %, 20 %]}
  links.default.reorder: {chance: 30 %, oneOf: [{chance: 10 %, by: 300 ms}]}
  stores.epochs.faults.0: {chance: 30 %}
  crashes.0: {chance: 40 %}
  crashes.0.at: {between: [1 s, 2 s]}
  crashes.1: {chance: 40 %}
  crashes.1.at: {between: [1 s, 4 s]}
  crashes.2: {chance: 30 %}
  crashes.2.node: {some: governors, count: [1, 3]}
  crashes.2.at: {between: [1 s, 2 s]}
  crashes.3: {chance: 30 %}

cases:
  - name: n4
  - name: n7
    set: {n: 7, f: 2, byzantine.0.nodes: replicas 0..2, crashes.0.node: replica 4}
  # The two sides are partitioned for two seconds, so each makes checkpoints of its own history.
  - name: long-fork
    set:
      n: 5
      f: 0
      quorum: 3
      draw.byzantine.0.from: {oneOf: [0 ms]}
      byzantine: [{nodes: replica 0, behaviours: [{kind: twins, side: [replicas 3..4, client 1]}]}]
      partitions: [{until: 2 s, sides: [[replicas 1..2, client 0], [replicas 3..4, client 1]]}]
  # One side gets more than a window ahead, so the other side receives a state transfer.
  - name: fork-behind-a-state-transfer
    set:
      n: 5
      f: 0
      quorum: 3
      clients: {groups: {busy: {load: {rate: 10/s, commands: 50}}, quiet: {load: {rate: 10/s, commands: 10}}}}
      draw.byzantine.0.from: {oneOf: [0 ms]}
      byzantine: [{nodes: replica 0, behaviours: [{kind: twins, side: [replicas 3..4, client 1]}]}]
      partitions: [{until: 8 s, sides: [[replicas 1..2, client 0], [replicas 3..4, client 1]]}]
  # Two of the four replicas that are left fork the ledger again.
  - name: two-forks
    set:
      n: 7
      f: 2
      clients.load: {rate: 4/s, commands: 60, together: true}
      crashes.0.node: replica 5
      crashes.1.node: replica 6
      byzantine:
        - {nodes: replicas 0..2, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}
        - {nodes: replicas 3..4, from: 10 s, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}
      formulas:
        OneHistory: "forall k: G (count x: execAfterResume(epoch: 2, slot: k, execution: x) <= 1)"
      properties: [Agreement, L1, Validity, NoFalseHalt, HaltSpreads, Accountable, I4, CutReceipts, HaltEnds, OneHistory]

expect:
  Agreement: violated
  L1: holds
  HaltSpreads: holds
  Accountable: holds
  I4: holds
  CutReceipts: holds
  HaltEnds: holds
