name: noc-projection
about: >-
  A view must equal the fold of the log up to its cursor. The paper's projector applies an event twice after a crash,
  drops unknown events in silence, and stops at the first store error (FN-21). Here the view and its cursor are one
  record, unknown events are counted, and failed writes are repeated.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 2
  load: {rate: 10/s, commands: 12}
links:
  default: {delay: {uniform: [1 ms, 10 ms]}}
stores:
  ledger: {delay: 10 ms}
  views: {delay: {uniform: [1 ms, 60 ms]}}
parameters: {reads: 2, keys: 2}
duration: 20 s

cases:
  # Each client reads twice after each of its 12 commands.
  - name: crashes
    set:
      stores.views.faults: [{kind: torn, chance: 50 %}]
      crashes:
        - {node: replicas, at: 350 ms, restart: 400 ms}
        - {node: replica 0, at: 1 s, restart: 1100 ms}
    expect: {RYFW: holds, NoSilentDrop: holds, ReadsComplete: holds, read.count: at least 48}
  # Four of a client's commands open a session. They are not read back.
  - name: unknown-events
    set: {parameters.openEvery: 3}
    expect: {RYFW: holds, NoSilentDrop: holds, ReadsComplete: holds, read.count: at least 32}
  # No view can be written for two seconds. The first read waits for that, and is not answered from an old view.
  - name: store-errors
    set:
      stores.views.faults: [{kind: unavailable, nodes: replicas, from: 0 s, until: 2 s}]
    expect: {RYFW: holds, NoSilentDrop: holds, ReadsComplete: holds, read.count: at least 48, read.max: at least 1.5 s}
  # A client that trusts one faulty replica may read false values. RYFW allows that.
  - name: byzantine-local
    set:
      byzantine: [{nodes: replica 0, behaviours: [forgeAnswer]}]
    expect: {RYFW: holds, NoSilentDrop: holds}
  - name: byzantine-quorum
    set:
      parameters.trust: quorum
      byzantine: [{nodes: replica 0, behaviours: [forgeAnswer]}]
    expect: {RYFW: holds, TrueAnswer: holds, ReadsComplete: holds, read.count: at least 48}
  - name: byzantine-proof
    set:
      parameters.trust: proof
      byzantine: [{nodes: replica 0, behaviours: [forgeAnswer]}]
    expect: {RYFW: holds, TrueAnswer: holds, ReadsComplete: holds, read.count: at least 48}
  # Two Byzantine replicas fork the ledger, and the governors cut it. The replicas build their views again.
  - name: resurrection
    set:
      unsafe: true
      clients.load: {rate: 4/s, commands: 24, together: true}
      parameters: {reads: 1, keys: 2, trust: proof, governors: 1, threshold: 1, review: 1 s}
      byzantine: [{nodes: replicas 0..1, from: 3 s, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}]
      properties: [I4, L1, NoSilentDrop, TrueAnswer, ReadsComplete]
    expect: {I4: holds, L1: holds, NoSilentDrop: holds, TrueAnswer: holds, ReadsComplete: holds}
  # For 'check': two writes to one counter, each read back. The replica crashes at any moment.
  - name: any-crash
    set:
      n: 1
      f: 0
      clients: {count: 1, load: {model: closed, commands: 2}}
      parameters: {reads: 1, keys: 1}
      check: {commands: 0, views: 1, timers: {retry: 1}, budgets: {crash: 1, restart: 1, duplicate: 0}, crashing: replica 0, heals: true}
      check.clock: frozen
      check.expect: {RYFW: holds, NoSilentDrop: holds, ReadsComplete: holds}
    expect: {RYFW: holds, NoSilentDrop: holds, ReadsComplete: holds, read.count: at least 2}

  - name: published-no-fault
    set:
      variant: published
      n: 1
      f: 0
      clients: {count: 1, load: {rate: 2/s, commands: 4}}
      links.default.delay: 5 ms
      stores: {ledger: {delay: 20 ms}}
      parameters: {reads: 1}
    expect: {NoSilentDrop: holds, ViewCatchesUp: holds, RYFW: holds}

  # The first event is durable at 25 ms, the view at 35 ms, and the position would be at 45 ms.
  - name: published-applied-twice
    set:
      variant: published
      n: 1
      f: 0
      clients: {count: 1, load: {rate: 2/s, commands: 4}}
      links.default.delay: 5 ms
      stores: {ledger: {delay: 20 ms}}
      parameters: {reads: 1}
      stores.views: {delay: 10 ms}
      crashes: [{node: replica 0, at: 40 ms, restart: 100 ms}]
      check:
        with: {crashes: [], properties: [NoSilentDrop]}
        budgets: {crash: 1, restart: 1}
        crashing: replicas
        expect: {NoSilentDrop: violated}
    expect: {NoSilentDrop: violated}

  - name: published-unknown-type
    set:
      variant: published
      n: 1
      f: 0
      clients: {count: 1, load: {rate: 2/s, commands: 4}}
      links.default.delay: 5 ms
      stores: {ledger: {delay: 20 ms}}
      parameters: {reads: 1, unknownType: 3}
    expect: {NoSilentDrop: violated, RYFW: violated}

  # One write of the second event fails.
  - name: published-store-error
    set:
      variant: published
      n: 1
      f: 0
      clients: {count: 1, load: {rate: 2/s, commands: 4}}
      links.default.delay: 5 ms
      stores: {ledger: {delay: 20 ms}}
      parameters: {reads: 1}
      stores.views: {faults: [{kind: unavailable, from: 500 ms, until: 600 ms}]}
    expect: {ViewCatchesUp: presumably-violated, RYFW: violated}

  # The projector reaches the second event at 825 ms. The client reads it back at 635 ms.
  - name: published-slow-view
    set:
      variant: published
      n: 1
      f: 0
      clients: {count: 1, load: {rate: 2/s, commands: 4}}
      links.default.delay: 5 ms
      stores: {ledger: {delay: 20 ms}}
      parameters: {reads: 1}
      stores.views: {delay: 400 ms}
    expect: {RYFW: violated, ViewCatchesUp: holds}
