name: raft-endless-snapshots
about: In hashicorp/raft at 1837036, a follower gets snapshots for ever, and never catches up.
system: hashicorp-raft
n: 3
seeds: 10
duration: 3 s
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
stores:
  log: {delay: {uniform: [1 ms, 10 ms]}}
parameters: {keys: 1, retry: 100 ms, retryLimit: 1 s, snapshotThreshold: 3, trailingLogs: 0}
clients:
  count: 12
  mix: {write: 1}
  load: {model: closed, think: 100 ms, commands: 8}
partitions:
  - {from: 1200 ms, until: 2800 ms, sides: [[replica 0], [replicas 1..2]]}
assumes: {clients: {dead: 11}}
crashes: [{node: clients 1..11, at: 1500 ms}]
properties: [CatchUp]
formulas:
  CatchUp: >-
    forall p: G (applied(position: p) -> (
      F (reached(position: p, replica: 0) | crashed(node: 0)) &
      F (reached(position: p, replica: 1) | crashed(node: 1)) &
      F (reached(position: p, replica: 2) | crashed(node: 2))))
