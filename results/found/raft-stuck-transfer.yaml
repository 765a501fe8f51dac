name: raft-stuck-transfer
about: In hashicorp/raft at 1837036, the leader refuses all requests after an interrupted transfer of leadership.
system: hashicorp-raft
n: 3
seeds: 4
duration: 5 s
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
stores:
  log: {delay: {uniform: [1 ms, 10 ms]}}
parameters: {keys: 1, retry: 100 ms, retryLimit: 1 s}
clients:
  count: 1
  mix: {write: 1}
  load: {model: closed, think: 300 ms}
partitions:
  - {from: 1 s, until: 3500 ms, sides: [[replica 2], [replicas 0..1]]}
  - {from: 2500 ms, until: 3500 ms, sides: [[replica 0], [replica 1]]}
operator:
  - {at: 1500 ms, request: transfer, to: replica 0, member: replica 2}
  - {at: 1900 ms, request: transfer, to: replica 0, member: replica 2}
  - {at: 2300 ms, request: transfer, to: replica 0, member: replica 2}
properties: [Progress]
formulas:
  Progress: "forall r: G (invoked(request: r) -> F answered(request: r))"
