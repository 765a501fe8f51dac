name: noc-pipeline-large
about: >-
  The long searches of the pipeline, with four replicas. Each is a proof within its bounds, if it ends.
  results/pipeline.csv says which have ended, and how long they took.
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
  reduce: sets

let:
  operators: {domains: 2, sessions: 2, coherence: true, subscribers: 1, observers: 1, window: 8, checkpoint: 8}
  safety: [Agreement, Validity, Integrity, OutcomeUnique, Durability, MonotoneFinality, S1, S2, S2f, S3, S4, I2, ObservedDurable]
  # With a larger window, a new primary that lacks the batch proposes its command for slot 2 as well.
  oneSlot: {window: 1, checkpoint: 1}
  smallOperators: {domains: 2, sessions: 2, coherence: true, subscribers: 1, observers: 1, window: 2, checkpoint: 2}
  twoCommands: {count: 1, payload: 0 B, lanes: 2, load: {model: closed, commands: 2, outstanding: 2}}
  askAll: [timer: {node: client 0, name: retry}, run: {types: [REQUEST]}]
  anyVote: {types: [PREPREPARE, PREPARE, COMMIT, VIEWCHANGE, NEWVIEW], slots: 1, values: 2, relay: false, early: false}

cases:
  # The first primary sends rival proposals, and then votes and reports as it likes. Each backup may time out at any moment.
  # 'noc-pipeline-prefixes' has a stronger adversary, and all five operators.
  - name: view-change
    set:
      parameters: $oneSlot
      clients.payload: 0 B
      check: {commands: 0, views: 2, timers: {request: 1}, clock: frozen, reduce: sets, slowWrites: false, prefix: $askAll}
      check.with: {properties: [Agreement]}
      check.undelivered: [ANCHOR, CHECKPOINT, OUTCOME, SLOTS]
      check.byzantine: {nodes: replica 0, closure: $anyVote}
      check.limits: {memory: 16 GiB}
      check.expect: {Agreement: holds}
  # The primary of the second view is Byzantine. It builds a NEWVIEW from any VIEWCHANGEs, and also invalid ones.
  - name: second-primary
    set:
      parameters: $oneSlot
      clients.payload: 0 B
      check: {commands: 0, views: 2, timers: {request: 1}, clock: frozen, reduce: sets, slowWrites: false, prefix: $askAll}
      check.with: {properties: [Agreement]}
      check.undelivered: [ANCHOR, CHECKPOINT, OUTCOME, SLOTS]
      check.byzantine: {nodes: replica 1, closure: $anyVote}
      check.limits: {memory: 16 GiB}
      check.expect: {Agreement: holds}
  # The primary forges, and any backup crashes at any moment and restarts.
  - name: restart
    set:
      parameters: {window: 2, checkpoint: 2}
      check: {commands: 0, views: 1, timers: 0, clock: frozen, reduce: sets, budgets: {crash: 1, restart: 1}, crashing: replicas 1..3}
      check.with: {properties: [Agreement, OneVote]}
      check.undelivered: [ANCHOR, OUTCOME, SLOTS, FETCH, VIEWCHANGE]
      check.byzantine: {nodes: replica 0, closure: {types: [PREPREPARE, COMMIT], slots: 1, values: 2, relay: false}}
      check.expect: {Agreement: holds, OneVote: holds}
  - name: restart-operators
    set:
      parameters: $smallOperators
      clients.payload: 0 B
      check: {commands: 0, views: 1, timers: 0, clock: frozen, reduce: sets, budgets: {crash: 1, restart: 1}, crashing: replicas 1..3}
      check.with: {properties: $safety}
      check.undelivered: [SLOTS, FETCH, VIEWCHANGE]
      check.slowWrites: false
      check.byzantine: {nodes: replica 0, closure: $anyVote}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, S3: holds, S4: holds, I2: holds, ObservedDurable: holds}
  # The primary proposes either command for each of two slots, also the same one twice. In the prefix, all backups prepare
  # one of its proposals. From the start, the search had not ended after ten CPU minutes.
  - name: two-forged-slots
    set:
      parameters: {batch: 1, window: 4, checkpoint: 4}
      clients: $twoCommands
      check: {commands: 0, views: 1, timers: 0, clock: frozen, reduce: sets, slowWrites: false}
      check.prefix: [forge: {types: [PREPREPARE], to: replicas 1..3}, run: {types: [PREPARE]}]
      check.with: {properties: [Agreement, Integrity]}
      check.undelivered: [ANCHOR, OUTCOME, SLOTS, VIEWCHANGE]
      check.byzantine: {nodes: replica 0, closure: {types: [PREPREPARE, COMMIT], slots: 2, values: 1, relay: false, early: false}}
      check.expect: {Agreement: holds, Integrity: holds}
  # Two commands through all five operators. A backup forges, after both slots are prepared.
  - name: two-commands-operators
    set:
      parameters: {batch: 1, coherence: true, subscribers: 1, observers: 1, window: 4, checkpoint: 4}
      clients: $twoCommands
      check: {commands: 0, views: 1, timers: 0, clock: frozen, reduce: sets, slowWrites: false, undelivered: [SLOTS]}
      check.prefix: [run: {types: [REQUEST, PREPREPARE, PREPARE]}]
      check.with: {properties: [Agreement, Validity, Integrity, OutcomeUnique, Durability, MonotoneFinality, S1, S2, S2f, S3, S4, ObservedDurable]}
      check.byzantine: {nodes: replica 3, closure: {types: [PREPARE, COMMIT], slots: 2, values: 1, relay: false, early: false}}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, S3: holds, S4: holds, ObservedDurable: holds}
  # The primary is silent, and the second view completes the command. Backups time out once, and never in the last view.
  - name: silent-primary
    set:
      check.budgets: {duplicate: 0}
      check.byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 0}}
      check.with: {properties: [Agreement, Validity, Integrity, ViewMonotone, S1, S2, S2f, L1]}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, L1: holds}
  # The primary sends each backup any proposal and any COMMIT. With the mutant quorumOffByOne it forks the ledger.
  - name: byzantine-primary
    set:
      check.with: {properties: [Agreement, Validity, Integrity, OutcomeUnique, Durability, SummaryRate, S1, S2, S2f, S4]}
      check.reduce: por  # It is twenty times as fast here as the set search.
      check.budgets: {duplicate: 0}
      check.views: 1
      check.timers: 0
      check.byzantine: {nodes: replica 0, closure: {types: [PREPREPARE, COMMIT], slots: 1, values: 2, perTypeViewSlot: 1, relay: false}}
      # Only a forged request exercises SummaryRate.
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, SummaryRate: [holds, vacuous]}
  # One command through all five operators. The primary sends each backup rival proposals and any COMMITs, also in the names of others.
  - name: forging-primary
    set:
      parameters: $operators
      clients.payload: 0 B
      check: {commands: 0, views: 1, timers: 0, clock: frozen, network: fifo, reduce: sets, budgets: {duplicate: 0}}
      check.with: {properties: $safety}
      check.byzantine: {nodes: replica 0, closure: {types: [PREPREPARE, COMMIT], slots: 1, values: 2, relay: false}}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, S3: holds, S4: holds, I2: holds, ObservedDurable: holds}
  # The same with a backup, which votes for the batch at any moment, or never, and differently towards each replica.
  - name: forging-backup
    set:
      parameters: $operators
      clients.payload: 0 B
      check: {commands: 0, views: 1, timers: 0, clock: frozen, network: fifo, reduce: sets, budgets: {duplicate: 0}}
      check.with: {properties: $safety}
      check.byzantine: {nodes: replica 3, closure: {types: [PREPARE, COMMIT], slots: 1, values: 1, relay: false}}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, S3: holds, S4: holds, I2: holds, ObservedDurable: holds}
  # Two commands of one session at once, in a slot each. One backup is silent.
  - name: two-commands
    set:
      parameters: {batch: 1, subscribers: 1, window: 8, checkpoint: 8}
      clients: {count: 1, lanes: 2, load: {model: closed, commands: 2, outstanding: 2}}
      check: {commands: 0, views: 1, timers: 0, clock: frozen, network: fifo, reduce: sets, budgets: {duplicate: 0}}
      check.with: {properties: [Agreement, Integrity, S1, S2, S2f, S3, L2]}
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 0}}
      check.expect: {S1: holds, S2: holds, S3: holds, L2: holds}

expect:
  Agreement: holds
