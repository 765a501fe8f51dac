name: noc-operators
about: >-
  The five operators under 'check': commands from the client to the observer, a teleport with a crash, a
  choice among candidates, the modes, and a halt with resurrection. Each of S1 to S5, L1, L2 and I1 to I5 holds in some
  case. The cases that are named after a mutant repeat such a case with one bug, and find it. 'run' leaves the bugs out.
system: nocturne
n: 1
f: 0
clients: {count: 1, payload: 0 B, load: {model: closed, commands: 1}}
links:
  default: {delay: 5 ms}
duration: 10 s
# One duplicate gives these proofs many times as many states, which is too much for those with four replicas.
check: {commands: 0, views: 1, timers: 0, clock: frozen, budgets: {duplicate: 0}}

let:
  operators: {domains: 2, sessions: 2, coherence: true, subscribers: 1, observers: 1, window: 8, checkpoint: 8}
  silentBackup: {nodes: replica 3, closure: {perTypeViewSlot: 0}}
  session: {batch: 1, subscribers: 1, window: 8, checkpoint: 8}
  twoCommands: {count: 1, lanes: 2, load: {model: closed, commands: 2, outstanding: 2}}
  # For a case whose liveness search would be too large.
  safety: [Agreement, Validity, Integrity, OutcomeUnique, Durability, MonotoneFinality, S1, S2, S2f, S3, S4, I2, I5, ObservedDurable]
  meddler: [{nodes: observer 0, behaviours: [meddle]}, {nodes: replica 3, behaviours: [silent]}]
  # One failed write degrades a replica. Two ticks later it may verify, and after two more it may return.
  modes:
    {modes: true, degradeAt: 3, recoverAt: 0, healthWindow: 1, hold: 2, recoverAfter: 1, normalAfter: 1, window: 8, checkpoint: 8}
  neverReturns: {NeverReturns: "G !entered(replica: 0, mode: 0, onTick: 1)"}

  twoBatches:
    # Replica 0 alone prepares the command of client 0, in view 0.
    - run: {from: client 0, to: replica 0}
    - run: {to: replicas 1..2, types: [PREPREPARE]}
    - run: {to: replica 0, types: [PREPARE]}
    # A restart empties its pool of requests, so that only one slot is explored.
    - crash: replica 0
    - restart: replica 0
    - lose: {}
    # The others prepare the command of client 1 for the same slot, in view 1.
    - run:
        {from: [replicas 1..3, client 1], to: [replicas 1..3, client 1], timers: [retry, request], until: "view(replica: 3, view: 1)"}
    - run: {from: replicas 1..3, to: replicas 1..3, except: [COMMIT]}
    - lose: {}
    # Two backups ask for view 2, and one of them crashes.
    - timer: {node: replica 2, name: request}
    - timer: {node: replica 3, name: request}
    - run: {to: replica 3}
    - crash: replica 3
    # The clients would only multiply the states.
    - crash: client 0
    - crash: client 1

  # Four replicas cannot tolerate this primary and its accomplice.
  equivocation: [{nodes: [replica 0, replica 3], behaviours: [{kind: equivocatePrePrepare, side: replica 2}, doublePrepare, doubleCommit]}]
  fork:
    # Slot 1 is uncontested: replica 2 misses the other proposal, and fetches the slot.
    - client: client 0
    - run: {to: [replicas 0..1, replica 3, client 0]}
    - lose: {to: replica 2, except: [ANCHOR]}
    - run: {timers: [resend], until: "exec(replica: 2, slot: 1)"}
    - run: {}
    # The backups store different batches for slot 2. Their ANCHORs are in flight, so the fork is not detected yet.
    - client: client 0
    - run: {except: [ANCHOR]}
    - crash: replica 0
    - crash: replica 3
    - lose: {from: [replica 0, replica 3]}

cases:
  # One command from the client through all five operators, to a subscriber and an observer. One backup is silent.
  - name: five-operators
    set:
      n: 4
      f: 1
      parameters: $operators
      check.byzantine: $silentBackup
      check.reduce: por
      check.with: {properties: $safety}
      # A correct observer sends nothing, so only a case with a meddler can exercise I5.
      check.expect: {S1: holds, S2: holds, S3: holds, S4: holds, I2: holds, I5: vacuous, ObservedDurable: holds}
  # Liveness has no partial-order reduction, so here the links keep their order.
  - name: five-operators-live
    set:
      n: 4
      f: 1
      parameters: $operators
      check.byzantine: $silentBackup
      check.network: fifo
      check.expect: {L1: holds}
  - name: appliesWhenProposing-S4
    set:
      n: 4
      f: 1
      parameters: $operators
      check.byzantine: $silentBackup
      check.reduce: por
      properties: [S4]
      check.with: {mutant: appliesWhenProposing}
      check.expect: {S4: violated}
  - name: appliesWhenProposing-I2
    set:
      n: 4
      f: 1
      parameters: $operators
      check.byzantine: $silentBackup
      check.reduce: por
      properties: [I2]
      check.with: {mutant: appliesWhenProposing}
      check.expect: {I2: violated}

  # Two commands of one session at once, in a slot each. 'noc-pipeline-large' has four replicas, without liveness.
  - name: two-commands
    set:
      parameters: $session
      clients: $twoCommands
      check.expect: {S1: holds, S2: holds, S3: holds, L1: holds, L2: holds}
  - name: frozenSequence
    set:
      parameters: $session
      clients: $twoCommands
      properties: [S1]
      check.with: {mutant: frozenSequence}
      check.expect: {S1: violated}
  - name: showBeforeDurable
    set:
      parameters: $session
      clients: $twoCommands
      properties: [S2]
      check.with: {mutant: showBeforeDurable}
      check.expect: {S2: violated}
  - name: skipDeliveryOrder
    set:
      parameters: $session
      clients: $twoCommands
      properties: [S3]
      check.with: {mutant: skipDeliveryOrder}
      check.expect: {S3: violated}
  - name: rawBatchTime
    set:
      parameters: $session
      clients: $twoCommands
      properties: [L2]
      check.with: {mutant: rawBatchTime}
      check.expect: {L2: violated}

  # Any one message is lost. The nodes resend after GST. 'noc-pipeline' has the same case with four replicas.
  - name: lost-message
    set:
      check.budgets: {drop: 1, duplicate: 0}
      check.heals: true
      check.expect: {L1: holds}
  - name: neverRetry
    set:
      check.budgets: {drop: 1, duplicate: 0}
      check.heals: true
      properties: [L1]
      check.with: {mutant: neverRetry}
      check.expect: {L1: violated}

  # A Byzantine observer answers each status with a request. One backup is silent.
  - name: meddler
    set:
      n: 4
      f: 1
      parameters: {observers: 1}
      byzantine: $meddler
      check.network: fifo
      check.reduce: por
      check.with: {properties: [I5, Agreement, S1, S2]}
      check.expect: {I5: holds}
  - name: servesObservers
    set:
      n: 4
      f: 1
      parameters: {observers: 1}
      byzantine: $meddler
      check.network: fifo
      properties: [I5]
      check.with: {mutant: servesObservers}
      check.expect: {I5: violated}

  # Two clients teleport the same object. One backup is silent.
  - name: teleport
    set:
      n: 4
      f: 1
      clients.count: 2
      parameters: {objects: 1}
      check.byzantine: $silentBackup
      check.network: fifo
      check.reduce: por
      check.with: {properties: [I1, Conservation, NoDoubleTeleport, Agreement, S1, S2]}
      check.expect: {I1: holds, Conservation: holds, NoDoubleTeleport: holds}
  # The same with one replica, which crashes at any moment.
  - name: teleport-crash
    set:
      clients.count: 2
      parameters: {objects: 1}
      check.timers: {retry: 1}
      check.budgets: {crash: 1, restart: 1, duplicate: 0}
      check.crashing: replica 0
      check.heals: true
      check.expect: {I1: holds, Conservation: holds, NoDoubleTeleport: holds}
  - name: movesBeforeCheck
    set:
      clients.count: 2
      parameters: {objects: 1}
      check.timers: {retry: 1}
      check.budgets: {crash: 1, restart: 1, duplicate: 0}
      check.crashing: replica 0
      properties: [I1]
      check.with: {mutant: movesBeforeCheck}
      check.expect: {I1: violated}

  # View 2 chooses between two batches. I3 is exercised only by such a choice.
  - name: two-candidates
    set:
      n: 4
      f: 1
      clients.count: 2
      check.views: 3
      check.prefix: $twoBatches
      check.network: fifo
      check.with: {properties: [S5, I3, Agreement, Validity, Integrity, QuorumIntersection, ViewMonotone]}
      check.expect: {S5: holds, I3: holds, Agreement: holds}
  - name: carriesLowestView
    set:
      n: 4
      f: 1
      clients.count: 2
      check.views: 3
      check.prefix: $twoBatches
      check.network: fifo
      check.with: {mutant: carriesLowestView, properties: [S5]}
      check.expect: {S5: violated}
  - name: prefersOwnBatch
    set:
      n: 4
      f: 1
      clients.count: 2
      check.views: 3
      check.prefix: $twoBatches
      check.network: fifo
      check.with: {mutant: prefersOwnBatch, properties: [I3]}
      check.expect: {I3: violated}

  # Any one write fails, at any moment of a command. The replica degrades, verifies its log, and returns.
  # The violation of NeverReturns shows that the search gets that far. With an expected count, the search continues.
  - name: mode-change
    set:
      parameters: $modes
      check: {commands: 0, clock: frozen, timers: {tick: 7, resend: 1}, budgets: {store: 1, duplicate: 0}, heals: true}
      formulas: $neverReturns
      check.expect: {ModeAuthority: holds, NoFlap: holds, ModeReturn: holds, L1: holds, NeverReturns: violated, distinct: above 1}
  - name: noHold
    set:
      parameters: $modes
      check: {commands: 0, clock: frozen, timers: {tick: 7, resend: 1}, budgets: {store: 1, duplicate: 0}, heals: true}
      check.with: {mutant: noHold, properties: [NoFlap]}
      check.expect: {NoFlap: violated}

  # Replica 0 hears no votes, and degrades. It needs the votes of replica 1 to return, while a command is under way.
  - name: mode-votes
    set:
      n: 2
      quorum: 2
      parameters: {modes: true, degradeAt: 1, recoverAt: 0, healthWindow: 1, hold: 2, recoverAfter: 1, normalAfter: 1, window: 8, checkpoint: 8}
      clients.load: {rate: 1/s, commands: 1}
      formulas: $neverReturns
      check:
        prefix: [run: {to: replica 0, timers: [tick], until: "mode(replica: 0, mode: 1)"}, lose: {}]
        commands: 1
        clock: frozen
        timers: {tick: 4}
        budgets: {duplicate: 0}
        network: fifo
        reduce: por
        with: {properties: [ModeAuthority, NoFlap, NeverReturns, Agreement, S1, S2]}
        expect: {ModeAuthority: holds, NoFlap: holds, NeverReturns: violated, distinct: above 1}

  # The replicas find the fork and halt. The governor removes the culprits, and the second command gets its outcome.
  - name: halt-and-resume
    set:
      n: 4
      f: 1
      unsafe: true
      parameters: {governors: 1, window: 8, checkpoint: 8}
      clients.load: {rate: 1/s, commands: 2}
      byzantine: $equivocation
      check: {commands: 0, clock: frozen, prefix: $fork, timers: {review: 1}, heals: true, budgets: {duplicate: 0}}
      properties: [I4, HaltSpreads, Accountable, EpochUnique, L1, Resumes]
      formulas: {Resumes: "forall r: G (halted(replica: r) -> F member(replica: r, epoch: 1))"}
      check.expect: {I4: holds, HaltSpreads: holds, Accountable: holds, EpochUnique: holds, L1: holds, Resumes: holds}
  - name: resumesFromGenesis
    set:
      n: 4
      f: 1
      unsafe: true
      parameters: {governors: 1, window: 8, checkpoint: 8}
      clients.load: {rate: 1/s, commands: 2}
      byzantine: $equivocation
      check: {commands: 0, clock: frozen, prefix: $fork, timers: {review: 1}, heals: true, budgets: {duplicate: 0}}
      properties: [I4]
      check.with: {mutant: resumesFromGenesis}
      check.expect: {I4: violated}
  # Two of three governors must sign, and any one message is lost.
  - name: three-governors
    set:
      n: 4
      f: 1
      unsafe: true
      parameters: {governors: 3, window: 8, checkpoint: 8}
      clients.load: {rate: 1/s, commands: 2}
      byzantine: $equivocation
      check: {commands: 0, clock: frozen, prefix: $fork, timers: {review: 1}, heals: true, network: fifo, budgets: {drop: 1, duplicate: 0}}
      properties: [I4, HaltSpreads, Accountable, EpochUnique, L1, Resumes]
      formulas: {Resumes: "forall r: G (halted(replica: r) -> F member(replica: r, epoch: 1))"}
      check.expect: {I4: holds, HaltSpreads: holds, Accountable: holds, EpochUnique: holds, L1: holds, Resumes: holds}
