name: noc-view-change
about: >-
  Seven replicas, and the primaries of the first two views are dead from the start. The backups learn of a command
  when its client retries. They time out in views 0 and 1, and continue in view 2 at the normal latency. Nothing is
  lost and nothing forks. The paper has no view change, and does not say what a client does if its gateway is dead.
system: nocturne
n: 7
f: 2

clients:
  count: 2
  load: {rate: 2/s, commands: 40}
links:
  default: {delay: 5 ms, jitter: {exponential: {mean: 1 ms}}}
  clients-to-replicas: {from: clients, to: replicas, delay: 25 ms}
  replicas-to-clients: {from: replicas, to: clients, delay: 25 ms}
stores:
  wal: {delay: 2 ms}
  ledger: {delay: 20 ms}
crashes:
  - {node: replica 0, at: 0 s}
  - {node: replica 1, at: 0 s}
duration: 60 s
seeds: 1..5

cases:
  - {name: repaired}

  - name: published-no-failover
    set:
      variant: published
      stores.wal: off
      parameters.failover: false
      duration: 5 s
      expect: {}
      # The client retries for ever. The load must end, or the limit on commands would cut every run.
      check:
        with: {n: 2, f: 0, clients: {count: 1, load: {model: closed, commands: 1}}, crashes: [], properties: [L1]}
        clock: frozen
        heals: true
        timers: {finalise: 1, retry: 1}
        budgets: {crash: 1}
        crashing: replica 0
        expect: {L1: violated}
    expect: {L1: presumably-violated, completed: 0}

  # If clients try all gateways, any one can answer. The cost is in noc-s1-fork: no quorum prevents a fork.
  - name: published-failover
    set: {variant: published, stores.wal: off, clients.load.commands: 4, duration: 5 s, expect: {}}
    expect: {L1: holds, S1: holds, completed: 8, final.min: at least 570 ms}

expect:
  Agreement: holds
  S1: holds
  S2: holds
  S2f: holds
  L2: holds
  L2c: holds
  Validity: holds
  Integrity: holds
  OutcomeUnique: holds
  completed: 80
  # The retry after 400 ms, 500 ms for view 0, 2 s for view 1, and the way there and back.
  final.max: at most 3.3 s
  final.p50: at most 250 ms
