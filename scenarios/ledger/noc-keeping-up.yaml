name: noc-keeping-up
about: >-
  Ways in which a correct replica could drop out, or a cluster could fail to settle, without breaking safety: a
  proposal above the window, a new disk, a step of the clock, and links that are slower than the first timeout.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 2
  lanes: 40
links:
  default: {delay: {uniform: [4 ms, 12 ms]}}
formulas:
  Together: "G (max h, r: height(replica: r, slot: h) - min h, r: height(replica: r, slot: h) <= 32)"
  FewViews: "forall r, v: G (view(replica: r, view: v) -> v <= 3)"

cases:
  # The window is always full. The primary's moves first, so its next proposal is above a backup's.
  - name: full-window
    set:
      clients.load: {pattern: poisson, rate: 400/s, commands: 400}
      stores.ledger.delay: 10 ms
      parameters: {window: 16, checkpoint: 4, lag: 4}
      liveness: {core: replicas, after: 1 ms, within: 500 ms}
      duration: 5 s
    expect: {Participation: holds}

  # Replica 3 misses more than a window. It votes again while the load goes on.
  - name: rejoin-under-load
    set:
      clients.load: {rate: 100/s, commands: 300}
      parameters: {window: 16, checkpoint: 4, lag: 4}
      partitions: [{from: 200 ms, until: 1 s, sides: [replica 3, [replicas 0..2, clients]]}]
      liveness: {core: replicas, after: 1 s, within: 500 ms}
      duration: 5 s
    expect: {Participation: holds, Together: violated}

  # Replica 3 restarts with empty stores in a quiet cluster, and its first requests are lost. Later the quorum needs it.
  - name: new-disk
    set:
      clients.load: {every: 30 s, commands: 2}
      stores:
        wal: {faults: [{kind: rollback, nodes: replica 3, by: 1 h}]}
        ledger: {faults: [{kind: rollback, nodes: replica 3, by: 1 h}]}
      crashes: [{node: replica 3, at: 17 s, restart: 18 s}, {node: replica 2, at: 28 s}]
      partitions: [{from: 17 s, until: 20 s, sides: [replica 3, replicas 0..2]}]
      duration: 60 s
    expect: {final.max: at most 300 ms}

  # The same with a disk from an old backup: the last checkpoint is not all that it lacks.
  - name: old-disk
    set:
      clients: {load: {pattern: burst, burst: 40, every: 60 s, commands: 50}}
      stores:
        wal: {faults: [{kind: rollback, nodes: replica 3, by: 39 s}]}
        ledger: {faults: [{kind: rollback, nodes: replica 3, by: 39 s}]}
      crashes: [{node: replica 3, at: 40 s, restart: 42 s}, {node: replica 2, at: 41 s}]
      duration: 90 s

  # The primary censors a client. While the backups wait for its command, their clocks step back by a minute.
  - name: clock-step
    set:
      clients: {count: 2, load: {rate: 10/s, commands: 30}}
      stores.ledger.delay: 10 ms
      parameters: {askAll: true}
      byzantine: [{nodes: replica 0, behaviours: [{kind: censor, of: client 1}]}]
      clocks: {ahead: {nodes: replicas, skew: 60 s}, corrected: {nodes: replicas, from: 350 ms}}
      duration: 10 s
    expect: {final.max: at most 1 s}

  # A command takes longer than the first timeout. The second timeout has to outlast that command.
  - name: slow-links
    set:
      clients.load: {rate: 1/s, commands: 40}
      links.default.delay: 250 ms
      duration: 60 s

  # Three primaries crash, one long after the other. The timeout shrinks in between, so each is replaced as fast.
  - name: timeout-shrinks
    set:
      clients.load: {rate: 5/s, commands: 80}
      parameters: {askAll: true}
      crashes:
        - {node: replica 0, at: 1 s, restart: 3 s}
        - {node: replica 1, at: 7 s, restart: 9 s}
        - {node: replica 2, at: 13 s, restart: 15 s}
      duration: 30 s
    expect: {final.max: at most 900 ms}

expect:
  L1: holds
  Together: holds
  FewViews: holds
