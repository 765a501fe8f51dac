name: noc-happy-160
about: >-
  The headline write path: one client, one gateway, nothing replicated. 25 ms to the gateway,
  100 ms into its ledger, 0.064 ms for the one signature that has a cost, 10 ms of fan-out and
  25 ms back make 160.064 ms.
system: nocturne
n: 1
f: 0

clients:
  count: 1
  load: {rate: 1/s, commands: 20}
links:
  clients-to-replicas: {from: clients, to: replicas, delay: 25 ms}
  replicas-to-clients: {from: replicas, to: clients, delay: 25 ms}
stores:
  wal: {delay: 0 ms}
  ledger: {delay: 100 ms}
costs: {sign.a: 64 us}
parameters: {fanOut: 10 ms}
duration: 30 s

paper:
  visible.p50:
    says: 160 ms +- 0.5 ms
    source: Nocturne 11.1
    mark: chosen
    why: the four delays are the paper's own, and nothing is replicated

expect:
  Agreement: holds
  S1: holds
  S2: holds
  S2f: holds
  Validity: holds
  Integrity: holds
  OutcomeUnique: holds
  completed: 20
  visible.p50: 160.064 ms
  visible.max: 160.064 ms
