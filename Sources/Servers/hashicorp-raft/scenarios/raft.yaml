name: raft
about: Three replicas of hashicorp/raft serve one key, without faults. `hunt` adds the faults.
system: hashicorp-raft
n: 3
duration: 3 s
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
stores:
  log: {delay: {uniform: [1 ms, 10 ms]}}
parameters: {keys: 1, retry: 100 ms, retryLimit: 1 s}
clients:
  count: 4
  mix: {read: 2, write: 1, cas: 1}
  load: {model: closed, think: 300 ms, commands: 3}
formulas:
  StateMachineSafety: "forall p: G (count c: applied(position: p, command: c) <= 1)"
  CatchUp: >-
    forall p: G (applied(position: p) -> (
      F (reached(position: p, replica: 0) | crashed(node: 0)) &
      F (reached(position: p, replica: 1) | crashed(node: 1)) &
      F (reached(position: p, replica: 2) | crashed(node: 2))))
  Progress: "forall r: G (invoked(request: r) -> F answered(request: r))"
