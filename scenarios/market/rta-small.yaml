name: rta-small
about: >-
  Small markets for 'check'. Each published flaw has a shortest counterexample, and the same search proves the repair within its
  bounds. The router's time advances from deadline to deadline, whenever its timer fires.
system: compute-market
parameters: {workers: 2, relays: 0, service: 0 ms, lease: 200 ms, attempts: 2, period: 60 s, attestEvery: 60 s}
clients: {mix: {chat: 1}, load: {commands: 1, start: 100 ms}}
links:
  default: {delay: 1 ms}
duration: 2 s
# 'check' cannot measure a deadline. Ends is R5 without one.
formulas: {Ends: "forall q: G (submitted(task: q) -> F ended(task: q))"}
check:
  # The workers are attested first.
  prefix: [{run: {}}]
  clock: frozen
  commands: 1
  timers: 0

let:
  untimed: {properties: [R1, R2, R3, Ends, R6, R7, R10, R11]}
  withoutDeadline: {crashes: [], properties: [R1, R2, R3, Ends, R6, R7, R10, R11], expect: {}}

cases:
  # The first lease may expire at any moment, and the task moves to the second worker.
  - name: leases
    set:
      check.timers: {deadline: 4}
      check.heals: true
      check.with: $untimed
      check.expect: {R1: holds, R2: holds, R3: holds, Ends: holds, R6: holds, R7: holds, R10: holds, R11: holds}
  - name: leases-published
    set:
      variant: {leases: published}
      check.timers: {deadline: 4}
      properties: [R2]
      check.expect: {R2: violated, Spec:RtaTask: violated}

  # One of the worker's two relays is Byzantine.
  - name: relay
    set:
      parameters.workers: 1
      parameters.relays: 2
      byzantine: [{nodes: relay 0, behaviours: [interceptHandshake, impersonateWorkers]}]
      check.with: $untimed
      check.expect: {R7: holds, R11: holds}
  - name: handshake-published
    set:
      variant: {handshake: published}
      parameters.workers: 1
      parameters.relays: 1
      byzantine: [{nodes: relay 0, behaviours: [interceptHandshake]}]
      properties: [R11]
      check.expect: {R11: violated}
    expect: {R11: violated}
  - name: attestation-published
    set:
      variant: {attestation: published}
      parameters.workers: 1
      parameters.relays: 1
      byzantine: [{nodes: relay 0, behaviours: [impersonateWorkers]}]
      properties: [R7]
      check.expect: {R7: violated}
    expect: {R7: violated}

  # The client's funds cover one of its two tasks.
  - name: escrow
    set:
      parameters.funds: 150k
      parameters.lowestLimit: 150k
      parameters.highestLimit: 150k
      clients: {lanes: 2, mix: {chat: 1}, load: {pattern: burst, burst: 2, commands: 2, start: 100 ms}}
      check.commands: 2
      check.with: $untimed
      check.expect: {R1: holds, Ends: holds}
  - name: escrow-published
    set:
      variant: {escrow: published}
      parameters.funds: 150k
      parameters.lowestLimit: 150k
      parameters.highestLimit: 150k
      clients: {lanes: 2, mix: {chat: 1}, load: {pattern: burst, burst: 2, commands: 2, start: 100 ms}}
      check.commands: 2
      properties: [R1]
      check.expect: {R1: violated, Spec:RtaTask: violated}
    expect: {R1: violated, Spec:RtaTask: violated}

  # The first worker crashes during its task. 'check' cannot measure a deadline, so only 'run' sees the cold start of 3 s.
  - name: tunnels
    set:
      parameters: {workers: 2, relays: 0, service: 100 ms, heartbeat: 500 ms}
      crashes: [{node: worker 0, at: 150 ms}]
      check.with: $withoutDeadline
      check.heals: true
      duration: 6 s
      formulas.Resumed: "forall q: G (expired(task: q) -> F[<=failover] started(task: q))"
    expect: {Resumed: holds}
  - name: tunnels-published
    set:
      variant: {tunnels: published}
      parameters: {workers: 2, relays: 0, service: 100 ms, heartbeat: 500 ms}
      crashes: [{node: worker 0, at: 150 ms}]
      check.with: $withoutDeadline
      check.heals: true
      duration: 6 s
      formulas.Resumed: "forall q: G (expired(task: q) -> F[<=failover] started(task: q))"
    expect: {Resumed: violated}

  # One of three workers forges its result, and every result is audited.
  - name: audit
    set:
      parameters.workers: 3
      parameters.audit: 100 %
      byzantine: [{nodes: worker 0, behaviours: [forgeResults]}]
      check.timers: {deadline: 1}
      check.heals: true
      check.with: {properties: [R1, R2, R3, Ends, R6, R7, R10, R11, FairSlashing]}
      check.expect: {R1: holds, FairSlashing: holds}
