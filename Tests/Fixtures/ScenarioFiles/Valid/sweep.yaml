name: write-path-sweep
about: The write path with consensus, at seven delays between replicas.
system: ledger
n: 4

let:
  replicaDelay: 25 ms

clients:
  count: 1
  payload: 500 B
  load: {model: open, pattern: constant, rate: 1/s, commands: 10, start: 1 s}

links:
  clients-to-replicas: {from: clients, to: replicas, delay: 25 ms}
  replicas-to-clients: {from: replicas, to: clients, delay: 25 ms}
  among-replicas: {from: replicas, to: replicas, delay: $replicaDelay}

stores:
  ledger: {delay: 100 ms}

costs:
  sign: 64 us

sweep:
  replicaDelay: [0 ms, 1 ms, 5 ms, 10 ms, 13.3 ms, 20 ms, 25 ms]

expect:
  Agreement: holds
  completed: 10
  visible.p50: 160.064 ms + 3 * $replicaDelay
