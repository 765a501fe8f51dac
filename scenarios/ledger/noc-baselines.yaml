name: noc-baselines
about: >-
  The comparison of the paper's section 13: a last-writer-wins CRDT, a central server, and Nocturne. Each meets a bad
  network, a crash and a Byzantine replica. S1 fails if correct nodes give one sequence number to different writes. Both
  baselines diverge under the Byzantine replica, and nothing reveals it. The published design stops instead. Only the
  repair survives all three.
system: nocturne
n: 4
crypto: ideal

let:
  lossy: {delay: 5 ms, loss: 5 %, reorder: {chance: 20 %, by: 30 ms}}
  crash: [{node: replica 0, at: 1.1 s}]
  equivocation: [{nodes: replica 0, behaviours: [equivocate]}]

clients:
  count: 2
  load: {rate: 4/s, commands: 12}
links:
  default: {delay: 5 ms}
stores:
  ledger: {delay: 20 ms}
duration: 30 s
properties: [S1, L1]

cases:
  - name: crdt-lossy
    set: {variant: crdt, links.default: $lossy}
  - name: crdt-crash
    set: {variant: crdt, crashes: $crash}
  - name: crdt-byzantine
    set:
      variant: crdt
      unsafe: true
      byzantine: $equivocation
      check:
        with: {byzantine: [], n: 3, properties: [S1], expect: {}}
        timers: 0
        # The replica's own code can count its stamp up without end.
        byzantine: {nodes: replica 0, closure: {steps: 2}}
        expect: {S1: violated}
    expect: {S1: violated}

  - name: central-lossy
    set: {variant: central, n: 1, links.default: $lossy}
  # Five writes of client 0 and four of client 1 are due before 1.075 s, and so durable before the crash.
  - name: central-crash
    set: {variant: central, n: 1, crashes: $crash}
    expect: {L1: presumably-violated, completed: 9}
  - name: central-byzantine
    set:
      variant: central
      n: 1
      unsafe: true
      # The only server is Byzantine. S1 compares the answers that the clients get.
      requireCoverage: false
      byzantine: $equivocation
      check:
        with: {byzantine: [], properties: [S1], expect: {}}
        commands: 2
        timers: 0
        byzantine: {nodes: replica 0}
        expect: {S1: violated}
    expect: {S1: violated}

  - name: published-lossy
    set: {variant: published, links.default: $lossy}
  - name: published-crash
    set: {variant: published, crashes: $crash}
  - name: published-byzantine
    set:
      variant: published
      byzantine: [{nodes: replica 0, behaviours: [falseHalt, {kind: silent, to: clients}]}]
    expect: {S1: vacuous, L1: presumably-violated, completed: 0}

  - name: repaired-lossy
    set: {links.default: $lossy}
  - name: repaired-crash
    set: {crashes: $crash}
  - name: repaired-byzantine
    set: {byzantine: [{nodes: replica 0, behaviours: [equivocatePrePrepare, doubleCommit, forgeReceipt]}]}

expect:
  S1: holds
  L1: holds
  completed: 24
