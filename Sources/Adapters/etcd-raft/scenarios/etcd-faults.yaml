name: etcd-faults
about: >-
  etcd's Raft under partitions, crashes and pauses. Each seed draws the faults, the cluster's options and the disks' speed.
  The faults end at 12 s, and every request must then complete.
system: etcd-raft
n: 3
duration: 20 s
seeds: 1..1000
links:
  default: {delay: {uniform: [5 ms, 40 ms]}}
stores:
  wal: {delay: {uniform: [1 ms, 30 ms]}}
parameters: {keys: 2}
clients:
  count: 5
  mix: {read: 2, write: 1, cas: 1}
  load: {model: closed, think: 200 ms, commands: 25}

partitions:
  - {from: 2 s, until: 5 s, sides: [[replica 0], [replicas 1..2]]}
  - {kind: one-way, from: 7 s, until: 10 s, sides: [[replica 0], [replicas 1..2]]}
crashes:
  - {node: replica 0, at: 4 s, restart: 6 s}
pauses:
  - {node: replica 0, at: 8 s, until: 11 s}
# These two hit a leader.
triggers:
  - {fact: leader, nth: 1, fault: pause, delay: 1 s, for: 2 s}
  - {fact: leader, nth: 2, fault: crash, delay: 1 s, for: 1 s}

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
  triggers.0.for: {between: [1 s, 3 s]}
  triggers.1.delay: {between: [0 ms, 2 s]}

formulas:
  ElectionSafety: "forall t: G (count r: leader(term: t, replica: r) <= 1)"
  LogMatching: "forall i, t: G (count p: logged(index: i, term: t, prefix: p) <= 1)"
  StateMachineSafety: "forall i: G (count e: applied(index: i, entry: e) <= 1)"
