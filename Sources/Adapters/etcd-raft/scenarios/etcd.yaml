name: etcd
about: >-
  Three replicas of etcd's Raft serve one key, without faults. This is the scenario for `hunt`, which adds the faults.
system: etcd-raft
n: 3
duration: 6 s
links:
  default: {delay: {uniform: [5 ms, 40 ms]}, fifo: true}
stores:
  wal: {delay: {uniform: [1 ms, 5 ms]}}
# Clients ask all replicas, so that a deposed leader still gets requests.
parameters: {keys: 1, askAll: true, retryLimit: 400 ms}
clients:
  count: 4
  mix: {read: 4, write: 1, cas: 1}
  load: {model: closed, think: 50 ms}

formulas:
  ElectionSafety: "forall t: G (count r: leader(term: t, replica: r) <= 1)"
  LogMatching: "forall i, t: G (count p: logged(index: i, term: t, prefix: p) <= 1)"
  StateMachineSafety: "forall i: G (count e: applied(index: i, entry: e) <= 1)"
