name: etcd
about: >-
  Three replicas of etcd's Raft serve one key, without faults. This is the scenario for `hunt`, which adds the faults.
system: etcd-raft
n: 3
duration: 3500 ms
links:
  default: {delay: {uniform: [1 ms, 50 ms]}, fifo: true}
  among-replicas: {from: replicas, to: replicas, delay: {uniform: [30 ms, 50 ms]}}
stores:
  wal: {delay: {uniform: [1 ms, 2 ms]}}
# Short timeouts let a short run change its leader. Clients ask all replicas, so a deposed leader still gets requests.
parameters: {electionTicks: 4, retry: 300 ms, retryLimit: 300 ms, askAll: true, keys: 1}
clients:
  groups:
    writers: {count: 1, mix: {write: 1}, load: {model: closed, think: 100 ms}}
    readers: {count: 3, mix: {read: 1}, load: {model: closed}}

formulas:
  ElectionSafety: "forall t: G (count r: elected(term: t, replica: r) <= 1)"
  LogMatching: "forall i, t: G (count p: logged(index: i, term: t, prefix: p) <= 1)"
  StateMachineSafety: "forall i: G (count e: applied(index: i, entry: e) <= 1)"
