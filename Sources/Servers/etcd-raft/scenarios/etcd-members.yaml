name: etcd-members
about: >-
  Three replicas of etcd's Raft take a snapshot, let a spare replace one of them, and hand the leadership to it.
  There are no faults. `hunt` adds faults, and more requests of the operator.
system: etcd-raft
n: 4
spares: replica 3
duration: 4 s
links:
  default: {delay: {uniform: [1 ms, 30 ms]}}
stores:
  wal: {delay: {uniform: [1 ms, 2 ms]}}
parameters: {electionTicks: 4, retry: 300 ms, retryLimit: 300 ms, askAll: true, keys: 1}
clients:
  count: 3
  load: {model: closed, think: 100 ms}
operator:
  - {at: 1500 ms, request: snapshot}
  - {at: 1800 ms, request: add, member: replica 3}
  - {at: 2400 ms, request: transfer, member: replica 3}
  - {at: 3000 ms, request: remove, member: replica 0}

formulas:
  ElectionSafety: "forall t: G (count r: elected(term: t, replica: r) <= 1)"
  LogMatching: "forall i, t: G (count p: logged(index: i, term: t, prefix: p) <= 1)"
  StateMachineSafety: "forall i: G (count e: applied(index: i, entry: e) <= 1)"
  SameMembers: "forall i: G (count m: reconfigured(index: i, members: m) <= 1)"
