name: noc-pipeline-large
about: >-
  The long searches of the pipeline. Each is a proof within its bounds, and takes up to a minute. Backups time out
  once, and never in the last view.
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
  views: 2
  timers: {retry: 1, request: 1}
  clock: frozen
  reduce: por

cases:
  # The primary is silent, and the second view completes the command.
  - name: view-change
    set:
      check.byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 0}}
      properties: [Agreement, Validity, Integrity, ViewMonotone, S1, S2, S2f, L1]
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, L1: holds}
  # The primary sends each backup any proposal and any COMMIT. With the mutant quorumOffByOne it forks the ledger.
  - name: byzantine-primary
    set:
      properties: [Agreement, Validity, Integrity, OutcomeUnique, Durability, SummaryRate, S1, S2, S2f, S3, S4]
      expect: {Agreement: holds}
      check.views: 1
      check.timers: 0
      check.byzantine: {nodes: replica 0, closure: {types: [PREPREPARE, COMMIT], slots: 1, perTypeViewSlot: 1, relay: false}}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds}

expect:
  Agreement: holds
  L1: holds
