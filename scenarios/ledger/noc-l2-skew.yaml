name: noc-l2-skew
about: >-
  L2 says that a later timestamp has a greater sequence number. As printed, it is false without any fault, because
  sessions count separately. Within one session, clients sign their own timestamps. A logical clock hides their skew,
  but not a Byzantine client. In the repair, replicas derive each time from the log, so L2 holds under the same skew.
system: nocturne
n: 4
crypto: ideal

# The clients take turns, 250 ms apart.
clients:
  count: 2
  load: {rate: 2/s, commands: 4, start: 1 s}
links:
  default: {delay: {uniform: [4 ms, 6 ms]}}
stores:
  ledger: {delay: 20 ms}
clocks:
  fast: {nodes: client 0, skew: 500 ms}
  slow: {nodes: client 1, skew: -500 ms}
duration: 10 s

cases:
  # Client 1 begins after client 0 has finished, with the sequence number 1.
  - name: published-two-sessions
    set:
      variant: published
      clocks: off
      clients:
        groups:
          early: {load: {rate: 2/s, commands: 4}}
          late: {load: {rate: 2/s, commands: 4, start: 3 s}}
      properties: [L2, L2_pub]
    expect: {L2_pub: violated}

  - name: published-logical-clocks
    set: {variant: published, parameters.sharedSession: true}

  - name: published-wall-clocks
    set: {variant: published, parameters: {sharedSession: true, timestamps: wall}}
    expect: {L2: violated}

  - name: published-backdated
    set:
      variant: published
      parameters.sharedSession: true
      byzantine: [{nodes: client 1, behaviours: [backdate]}]
    expect: {L2: violated, completed: 4}

  - name: repaired-skew-and-reordering
    set: {links.default.reorder: {chance: 30 %, by: 300 ms}}
    expect: {L2c: holds}

  # The second primary's clock is 1.8 s behind that of the first. It proposes earlier times for later slots.
  - name: repaired-view-change
    set:
      clocks: {fast: {nodes: replica 0, skew: 900 ms}, slow: {nodes: replicas 1..3, skew: -900 ms}}
      crashes: [{node: replica 0, at: 1.7 s}]
    expect: {L2c: holds}

  # The same with a planted bug that uses the proposed time as it is. No node is Byzantine.
  - name: repaired-raw-batch-time
    set:
      mutant: rawBatchTime
      clocks: {fast: {nodes: replica 0, skew: 900 ms}, slow: {nodes: replicas 1..3, skew: -900 ms}}
      crashes: [{node: replica 0, at: 1.7 s}]
    expect: {L2: violated, Spec:EventLedger: violated}

expect:
  L2: holds
  completed: 8
