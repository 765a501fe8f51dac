name: noc-pipeline-large
about: >-
  The long searches of the pipeline. Choose one with --case, or limit each with --time. The first two are proved within
  their bounds. The others are too large for a proof. They expect 'not-found' from a search with hints, which finds
  the mutants' bugs but can miss others. Backups time out once, and never in the last view.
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
  reduce: hints

cases:
  # PROVED, with partial-order reduction.

  # The primary is silent, and the second view completes the command.
  - name: view-change
    set:
      check.reduce: por
      check.byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 0}}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds, L1: holds}
  # The primary sends each backup any proposal and any COMMIT. With the mutant quorumOffByOne it forks the ledger.
  - name: byzantine-primary
    set:
      check.reduce: por
      check.views: 1
      check.timers: 0
      check.byzantine: {nodes: replica 0, closure: {types: [PREPREPARE, COMMIT]}}
      check.expect: {Agreement: holds, S1: holds, S2: holds, S2f: holds}

  # ONLY SEARCHED, with hints.

  # The primary is silent: two clients ask at once, and get their outcomes in the second view.
  - name: silent-primary
    set:
      clients.count: 2
      check.byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 0}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # The client first asks only the Byzantine primary, which may refuse the request.
  - name: refusals
    set:
      check.byzantine: {nodes: replica 0, closure: {types: [NACK]}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # The primary sends whatever it can forge from two requests, to anyone at any time; nobody times out. With the
  # mutant quorumOffByOne it forks the ledger in 8 steps.
  - name: forging-primary
    set:
      clients.count: 2
      check.views: 1
      check.timers: 0
      check.byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 3}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found}
  # The same with one request, which it proposes with two different timestamps.
  - name: equivocation
    set:
      check.views: 1
      check.timers: 0
      check.byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found}
  # A backup is silent, so all others must vote. The view changes at any moment, or not at all.
  - name: silent-backup
    set:
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 0}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # The same with two commands, one after the other.
  - name: silent-backup-2
    set:
      clients.load.commands: 2
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 0}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # All are correct, and the view changes at any moment or not at all. Any three of four votes make a quorum, so there
  # are a hundred times as many states as with a silent backup.
  - name: correct-2
    set:
      clients.load.commands: 2
      parameters.askAll: true
      check.timers: {request: 1}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # Two commands at once in one lane, and a subscriber to their outcomes: both must stay in order.
  - name: two-at-once
    set:
      clients.load: {model: closed, outstanding: 2, commands: 2}
      parameters: {window: 8, checkpoint: 8, perLane: 2, subscribers: 1}
      check.views: 1
      check.timers: 0
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 0}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, S3: not-found, L2c: not-found, L1: not-found}
  # A backup proposes in the primary's place, and sends to one replica only. Links keep their order.
  - name: usurper
    set:
      check.network: fifo
      check.views: 1
      check.timers: 0
      byzantine: [{nodes: replica 3, behaviours: [usurp, {kind: silent, to: [replica 0, replica 2, client 0]}]}]
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # A backup sends whatever it can forge, including checkpoint states; the other three still decide. A replica that
  # it helps ahead stops voting, so another is left behind. 'heals' lets that one ask for what it lacks.
  - name: forging-backup
    set:
      parameters: {window: 2, checkpoint: 1}
      check.views: 1
      check.timers: 0
      check.heals: true
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # The same while the view changes.
  - name: forging-backup-1
    set:
      parameters.askAll: true
      check.timers: {request: 1}
      check.heals: true
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # One view, two commands: the second slot's proof may be sent for the first, and a false state for a true one. The
  # next case checks liveness.
  - name: checkpoints
    set:
      clients.load.commands: 2
      parameters: {window: 2, checkpoint: 1}
      check.views: 1
      check.timers: 0
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, S4: not-found}
  # The same without checkpoints, to check that both commands complete.
  - name: forged-outcomes
    set:
      clients.load.commands: 2
      check.views: 1
      check.timers: 0
      check.heals: true
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # The first primary sends whatever it can forge, in both views.
  - name: forging-primary-1
    set:
      parameters.askAll: true
      check.timers: {request: 1}
      check.byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found}
  # The same with only proposals and votes, and with liveness: the next primary completes the command.
  - name: left-behind
    set:
      parameters.askAll: true
      check.timers: {request: 1}
      check.heals: true
      check.byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 1, types: [PREPREPARE, PREPARE, COMMIT]}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # The same with two commands. It forges no outcomes, which would be too much to explore. Two minutes with L1 alone.
  - name: left-behind-2
    set:
      clients.load.commands: 2
      parameters.askAll: true
      check.timers: {request: 1}
      check.heals: true
      check.byzantine:
        nodes: replica 0
        closure:
          perTypeViewSlot: 2
          types: [
            REQUEST, PREPREPARE, PREPARE, COMMIT, VIEWCHANGE, NEWVIEW, NACK, DELIVER, CHECKPOINT, STATE, SLOTS, BATCH]
      check.expect: {L1: not-found}
  # The first primary forges any message for two commands; for the second, once the client has sent it.
  - name: forging-primary-2
    set:
      clients.load.commands: 2
      parameters.askAll: true
      check.timers: {request: 1}
      check.byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found}
  # The next primary is Byzantine. It begins its view with any quorum that leaves the first, both correctly and as if
  # nothing were prepared.
  - name: forging-successor
    set:
      parameters.askAll: true
      check.timers: {request: 1}
      check.byzantine: {nodes: replica 1, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found}
  - name: forging-successor-2
    set:
      clients.load.commands: 2
      parameters.askAll: true
      check.timers: {request: 1}
      check.byzantine: {nodes: replica 1, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found}
  # A backup is Byzantine, and the view does not change.
  - name: forging-backup-2
    set:
      clients.load.commands: 2
      parameters.askAll: true
      check.views: 1
      check.timers: 0
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 2}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found}
  # The same with a view change, and with liveness. It may send every version of each message: recording which ones each
  # node has received would take more states.
  - name: forging-all-versions
    set:
      clients.load.commands: 2
      parameters.askAll: true
      check.timers: {request: 1}
      check.heals: true
      check.byzantine: {nodes: replica 3, closure: {perTypeViewSlot: 9}}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # A backup crashes at any moment, and reads back what its stores have kept.
  # No client retries here, so nobody times out and the view does not change.
  - name: crashed-backup
    set:
      check.budgets: {crash: 1, restart: 1}
      check.crashing: replica 1
      check.timers: {request: 1}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # A backup crashes before, during or after a view change. Messages can arrive again, so it loses only its
  # unwritten state.
  - name: crashed-backup-1
    set:
      parameters.askAll: true
      check.network: set
      check.budgets: {crash: 1, restart: 1}
      check.crashing: replica 2
      check.timers: {request: 1}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}
  # The same with two commands: ten minutes with the properties that stand here, one with Agreement or L1 alone.
  - name: crashed-backup-2
    set:
      clients.load.commands: 2
      parameters.askAll: true
      check.network: set
      check.budgets: {crash: 1, restart: 1}
      check.crashing: replica 2
      check.timers: {request: 1}
      check.expect: {Agreement: not-found, S1: not-found, S2: not-found, S2f: not-found, L1: not-found}

expect:
  Agreement: holds
  L1: holds
