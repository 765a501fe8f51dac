name: noc-shadowcat
about: >-
  Observers must not disturb. With 0, 1 and 10 of them, the repaired ledger has the same latency to the microsecond.
  Replicas send observers a copy of their status, and ignore whatever an observer sends.
  The paper's observer borrows the state, and the read lock of that borrow blocks the writers.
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

  # A request takes 130 ms: 5 ms each way, 20 ms in the store, and 100 ms until it is final.
  - name: published-copy
    set:
      variant: published
      n: 1
      f: 0
      clients: {count: 1, load: {model: closed}}
      duration: 10 s
      parameters: {observers: 1}
      properties: [I5]
    expect: {I5: holds, completed: 76}

  # The lock is free for 90 ms in each second, which is enough to begin one request.
  - name: published-lock
    set:
      variant: published
      n: 1
      f: 0
      clients: {count: 1, load: {model: closed}}
      duration: 10 s
      parameters: {observers: 1, lock: 900 ms}
      properties: [I5]
      check: {with: {clients.load.commands: 1}, expect: {I5: {verdict: violated, steps: 2}}}
    expect: {I5: violated, completed: 10}
