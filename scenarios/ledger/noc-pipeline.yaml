name: noc-pipeline
about: >-
  The pipeline from requests to final outcomes, for 'check'. Each case is small enough to explore every run in about a
  second. 'noc-pipeline-large' adds view changes and stronger adversaries.
system: nocturne
n: 4
f: 1
clients: {count: 1, load: {model: closed, commands: 1}}
links:
  default: {delay: 5 ms}
duration: 5 s
parameters: {window: 8, checkpoint: 8}
check:
  commands: 0
  views: 1
  timers: 0
  clock: frozen
  budgets: {duplicate: 0}  # With four replicas, one duplicate gives fifty times as many states.

cases:
  # One command in one view, with a silent backup.
  - name: one-view
    set:
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 0}}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, L1: holds}
  # The same, and any one message is lost. The nodes resend after GST.
  - name: lost-message
    set:
      check.budgets: {drop: 1, duplicate: 0}
      check.heals: true
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 0}}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, L1: holds}
  # Three replicas with quorums of two cannot tolerate a Byzantine primary: it forks the ledger.
  - name: small-quorum
    set:
      n: 3
      f: 0
      quorum: 2
      unsafe: true
      properties: [Agreement]
      expect: {Agreement: holds}
      check.byzantine: {nodes: replica 0, closure: {types: [PREPREPARE, COMMIT], slots: 1, values: 2, perTypeViewSlot: 1, relay: false}}
      check.expect: {Agreement: violated}
  # A single replica that forgets its votes after every slot crashes at any moment. Its client asks again once, which may be too
  # early.
  - name: alone
    set:
      n: 1
      f: 0
      clients.load.commands: 2
      parameters: {window: 2, checkpoint: 1}
      check.timers: {retry: 1}
      check.budgets: {crash: 1, restart: 1, duplicate: 0}
      check.crashing: replica 0
      check.heals: true
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, Durability: holds}
  # The same with one command and no checkpoint. The client retries after the crash, so the command may be proposed
  # again before it has an outcome.
  - name: alone-again
    set:
      n: 1
      f: 0
      check.timers: {retry: 1}
      check.budgets: {crash: 1, restart: 1, duplicate: 0}
      check.crashing: replica 0
      check.heals: true
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, Durability: holds, Integrity: holds}
  # A client crashes at any moment, and goes on with what its log has kept.
  - name: crashed-client
    set:
      n: 1
      f: 0
      clients.load.commands: 2
      parameters.clientLog: true
      check.timers: {retry: 1}
      check.budgets: {crash: 1, restart: 1, duplicate: 0}
      check.crashing: client 0
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, L1: holds}

expect:
  Agreement: holds
  L1: holds
