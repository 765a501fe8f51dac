name: noc-write-pbft-sweep
about: >-
  The same write path with consensus: three one-way delays between replicas come on top of
  160.064 ms, so that a command is visible within 200 ms only below 13.3 ms. It is final one
  delay later.
system: nocturne

let: {replicaDelay: 25 ms}
sweep:
  n: [4, 7]
  replicaDelay: [0 ms, 1 ms, 5 ms, 10 ms, 13.3 ms, 20 ms, 25 ms]

clients:
  count: 1
  load: {rate: 1/s, commands: 20}
links:
  clients-to-replicas: {from: clients, to: replicas, delay: 25 ms}
  replicas-to-clients: {from: replicas, to: clients, delay: 25 ms}
  replicas-to-replicas: {from: replicas, to: replicas, delay: $replicaDelay}
stores:
  wal: {delay: 0 ms}
  ledger: {delay: 100 ms}
costs: {sign.a: 64 us}
parameters: {fanOut: 10 ms}
duration: 30 s

expect:
  Agreement: holds
  S1: holds
  S2: holds
  S2f: holds
  L2: holds
  OutcomeUnique: holds
  completed: 20
  visible.p50: 160.064 ms + 3 * $replicaDelay
  visible.max: 160.064 ms + 3 * $replicaDelay
  final.p50: 160.064 ms + 4 * $replicaDelay
