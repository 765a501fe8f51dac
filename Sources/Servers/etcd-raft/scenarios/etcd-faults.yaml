name: etcd-faults
about: >-
  etcd's Raft under partitions, crashes and pauses. Each seed draws the faults, the cluster's options and the speed of the disks.
  Every request must complete in the end.
system: etcd-raft
n: 3
duration: 30 s
seeds: 1..1000
links:
  default: {delay: {uniform: [5 ms, 40 ms]}}
stores:
  wal: {delay: {uniform: [1 ms, 30 ms]}}
parameters: {keys: 2, retryLimit: 800 ms}
clients:
  count: 5
  mix: {read: 2, write: 1, cas: 1}
  load: {model: closed, think: 200 ms, commands: 20}

partitions:
  - {from: 2 s, until: 5 s, sides: [[replica 0], [replicas 1..2]]}
  - {kind: one-way, from: 7 s, until: 10 s, sides: [[replica 0], [replicas 1..2]]}
crashes:
  - {node: replica 0, at: 4 s, restart: 6 s}
pauses:
  - {node: replica 0, at: 8 s, until: 11 s}
# These two hit a leader.
triggers:
  - {fact: elected, nth: 1, fault: crash, delay: 1 s, for: 1 s}
  - {fact: elected, nth: 2, fault: pause, delay: 1 s, for: 2 s}

draw:
  parameters.preVote: {oneOf: ["true", "false"]}
  parameters.checkQuorum: {oneOf: ["true", "false"]}
  links.default.fifo: {oneOf: ["true", "false"]}
  links.default.loss: {chance: 30 %, between: [0 %, 5 %]}
  links.default.duplicate: {chance: 30 %, between: [0 %, 10 %]}
  stores.wal.delay: {chance: 25 %, oneOf: [{uniform: [1 ms, 200 ms]}]}
  partitions.0.sides: {split: replicas}
  partitions.0.from: {between: [1 s, 4 s]}
  partitions.1.sides: {split: replicas}
  partitions.1.from: {between: [6 s, 9 s]}
  crashes.0.node: {some: replicas, count: [1, 3]}
  crashes.0.at: {between: [3 s, 5900 ms]}
  pauses.0.node: {some: replicas, count: 1}
  pauses.0.at: {between: [7 s, 10 s]}
  triggers.0.delay: {between: [0 ms, 2 s]}
  triggers.1.for: {between: [1 s, 3 s]}
  triggers.1.delay: {between: [0 ms, 2 s]}

formulas:
  ElectionSafety: "forall t: G (count r: elected(term: t, replica: r) <= 1)"
  LogMatching: "forall i, t: G (count p: logged(index: i, term: t, prefix: p) <= 1)"
  StateMachineSafety: "forall i: G (count e: applied(index: i, entry: e) <= 1)"
  LeaderChanges: "F (count t: elected(term: t) >= 2)"
expect: {LeaderChanges: holds, censored: 0}

# These faults are enough to show two of the known bugs.
canary:
  - {set: {parameters.leaseReads: true, parameters.checkQuorum: true}, seeds: 16, breaks: Linearizable}
  - {set: {parameters.sendBeforePersisting: true}, seeds: 1, breaks: NoPanic}
