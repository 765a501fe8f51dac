name: noc-shadowcat
about: >-
  Observers must not disturb. With 0, 1 and 10 of them, the repaired ledger has the same latency to the microsecond.
  Replicas send observers a copy of their status, and ignore whatever an observer sends.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 2
  load: {model: closed, commands: 50}
links:
  default: {delay: 5 ms}
stores:
  ledger: {delay: 20 ms}
duration: 20 s

# Six hops of 5 ms, three log writes of 2 ms and a ledger write of 20 ms.
let:
  unobserved: {completed: 100, final.min: 56 ms, final.max: 56 ms}

cases:
  - {name: repaired-0, expect: $unobserved}
  - {name: repaired-1, set: {parameters.observers: 1}, expect: $unobserved}
  - {name: repaired-10, set: {parameters.observers: 10}, expect: $unobserved}
  - name: repaired-meddling
    set: {parameters.observers: 2, byzantine: [{nodes: observer 1, behaviours: [meddle]}]}
    expect: {I5: holds, ObservedDurable: holds, completed: 100, final.min: 56 ms, final.max: 56 ms}
