name: noc-s1-fork
about: >-
  S1 forbids two events with one sequence number. In the paper, clients choose the numbers and gateways remove
  duplicates by hash. Two different events have different hashes, so two gateways commit both. Two correct clients
  of one session are enough. In the repair, replicas assign the numbers after consensus, and no attack forks a session.
system: nocturne
n: 4
crypto: ideal

clients:
  count: 2
  load: {rate: 2/s, commands: 3, together: true}
links:
  default: {delay: {uniform: [4 ms, 6 ms]}}
stores:
  ledger: {delay: 20 ms}
duration: 10 s

let:
  replays:
    EachLogUnique: >-
      forall s, q, h: G (bound(session: s, sequence: q, event: h) -> !(exists r, k: (stored(replica: r, outcome: h)
        & stored(replica: r, outcome: k) & bound(session: s, sequence: q, event: k) & k != h)))
    AllLogsUnique: >-
      forall s, q, h: G (bound(session: s, sequence: q, event: h) -> !(exists k: (stored(outcome: h)
        & stored(outcome: k) & bound(session: s, sequence: q, event: k) & k != h)))

cases:
  # Each client has a session of its own.
  - name: published-no-fault
    set:
      variant: published
      check: {with: {n: 2}, clock: frozen, commands: 2, timers: {finalise: 2}, expect: {S1: holds, S2: holds, L1: holds}}
      check.budgets: {duplicate: 0}  # After a duplicate, L1 needs more timers.
    expect:
      {S2: holds, S4: holds, S5: holds, NoPanic: holds, L1: holds, L2: holds, Durability: holds, completed: 6}

  # Two deliveries and two writes. Each gateway then learns of the other event, and halts.
  - name: published-double-submit
    set:
      variant: published
      n: 2
      clients: {count: 1, load: {model: closed, commands: 1}}
      byzantine: [{nodes: client 0, behaviours: [doubleSubmit]}]
      properties: [S1, NoFalseHalt]
      check: {with: {properties: [S1], expect: {}}, expect: {S1: {verdict: violated, steps: 4}}}
    expect: {S1: violated, NoFalseHalt: violated}

  - name: published-two-writers
    set:
      variant: published
      parameters.sharedSession: true
      properties: [S1, NoFalseHalt]
      check: {with: {n: 2, properties: [NoFalseHalt], expect: {}}, commands: 2, expect: {NoFalseHalt: violated}}
    expect: {S1: violated, NoFalseHalt: violated, completed: 0}

  # The breaker does not prevent the fork.
  - name: published-with-breaker
    set:
      variant: published
      parameters: {sharedSession: true, modes: true}
      properties: [S1]
    expect: {S1: violated}

  # The paper verifies S1 by a replay that asserts uniqueness. Each gateway has only its own side of the fork, so the
  # assertion passes on each log. It fails on all logs together.
  - name: published-replay
    set:
      variant: published
      parameters.sharedSession: true
      formulas: $replays
      properties: [S1, EachLogUnique, AllLogsUnique]
    expect: {S1: violated, EachLogUnique: holds, AllLogsUnique: violated}

  # The repaired ledger's clients always share one session.
  - name: repaired-two-writers
    expect: {Agreement: holds, completed: 6}

  # Of two commands with one number in a lane, one gets an event and the other at most a receipt.
  - name: repaired-double-submit
    set: {byzantine: [{nodes: client 1, behaviours: [doubleSubmit]}]}
    expect: {Agreement: holds, Integrity: holds, faults.doubleSubmit.effective: at least 6}

  - name: repaired-equivocating-primary
    set: {byzantine: [{nodes: replica 0, behaviours: [equivocatePrePrepare, doubleCommit]}]}
    expect: {Agreement: holds, completed: 6, faults.equivocatePrePrepare.effective: above 0}

  # A replica sends clients invented outcomes for slots that are really decided.
  - name: repaired-invented-outcome
    set: {byzantine: [{nodes: replica 3, behaviours: [forgeReceipt]}]}
    expect: {S2: holds, completed: 6, faults.forgeReceipt.effective: above 0}

  # Two Byzantine replicas fork the session. The ledger of one correct replica still passes the audit.
  - name: repaired-beyond-the-bound
    set:
      unsafe: true
      byzantine: [{nodes: replicas 0..1, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}]
      properties: [S1]
    expect: {S1: violated}

  # A planted bug uses a number twice in one log. A replay of that log does notice.
  - name: frozenSequence
    set: {mutant: frozenSequence, formulas: $replays, properties: [S1, EachLogUnique]}
    expect: {S1: violated, EachLogUnique: violated, Spec:EventLedger: violated}

expect:
  S1: holds
