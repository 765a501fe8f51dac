name: replicated-counter
about: >-
  A counter on the PBFT library, with writers and readers. Its primary proposes conflicting batches and sends wrong
  results. The backups replace it, and every request completes. With a quorum that is one vote too small, or with a
  second Byzantine replica, the counter fails.
system: replicated-counter
n: 4
clients:
  groups:
    writers: {count: 2, lanes: 8, mix: {increment: 9, read: 1}, load: {rate: 10/s, commands: 20}}
    readers: {mix: {read: 1}, load: {model: closed, think: 50 ms, commands: 10}}
links:
  default: {delay: {uniform: [1 ms, 10 ms]}}
stores:
  ledger: {delay: 5 ms}
byzantine:
  - {nodes: replica 0, behaviours: [equivocatePrePrepare, forgeReply]}
duration: 10 s
seeds: 1..20

# The library supplies Agreement, SameState, AtMostOnce, CorrectResult, Progress and Linearizable.
formulas:
  # No two increments (operation 0) return the same value.
  UniqueValues: "forall v: G (count q: executed(operation: 0, request: q, result: v) <= 1)"

# `check` explores one increment in one slot and one view, with conflicting proposals and forged replies.
# To keep the search small it leaves out the fourth replica; the quorum is still 3.
# AtMostOnce and UniqueValues cannot fail within these bounds, so only `run` checks them.
check:
  with:
    n: 3
    f: 1
    unsafe: true
    byzantine: []
    clients: {mix: {increment: 1}, load: {model: closed, commands: 1}}
  clock: frozen
  views: 1
  timers: 0
  byzantine: {nodes: replica 0, closure: {types: [PREPREPARE, COMMIT, REPLY], slots: 1, values: 2}}

cases:
  - name: byzantine-primary
    set:
      check.with.properties: [Agreement, SameState, CorrectResult]
      check.with.expect: {}
      check.expect: {Agreement: holds, CorrectResult: holds}
    expect:
      Agreement: holds
      SameState: holds
      AtMostOnce: holds
      CorrectResult: holds
      Progress: holds
      Linearizable: holds
      UniqueValues: holds
      completed: 50
      faults.equivocatePrePrepare.effective: above 0
      faults.forgeReply.effective: above 0
  # No slot commits in view 0, so the new primary finds its oldest requests reproposed. It must skip them: the backups
  # would replace it for an empty batch.
  - name: reproposed-requests
    set:
      byzantine: []
      parameters: {batch: 1, window: 8, checkpoint: 4, askAll: true}
      rounds: [{round: 0, messages: COMMIT, sides: [replicas 0..1, replicas 2..3]}]
      formulas.OneViewChange: "F view(view: 1) & G !view(view: 2)"
      check: off
    expect: {OneViewChange: holds, Progress: holds}
  - name: small-quorum
    set:
      mutant: quorumOffByOne
      properties: [Agreement]
      byzantine: [{nodes: replica 0, behaviours: [equivocatePrePrepare, doubleCommit]}]
      check.byzantine.closure.types: [PREPREPARE, COMMIT]
      check.expect: {Agreement: violated}
    expect: {Agreement: violated}
  - name: two-byzantine
    set:
      unsafe: true
      properties: [CorrectResult, Linearizable]
      byzantine: [{nodes: replicas 0..1, behaviours: [forgeReply]}]
      check.byzantine.nodes: replicas 0..1
      check.expect: {CorrectResult: violated, Linearizable: violated}
    expect: {CorrectResult: violated, Linearizable: violated}
