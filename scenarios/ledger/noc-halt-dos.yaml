name: noc-halt-dos
about: >-
  Can one bad message stop the ledger? A Byzantine client sends one a minute, for ten minutes. The repaired replicas halt
  only on two conflicting quorum certificates, which neither a client nor f replicas can make.
  In the paper, any violation of an invariant halts the system until a person intervenes.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  groups:
    correct: {load: {rate: 2/s, commands: 1200}}
    attacker: {load: {every: 60 s, start: 30 s, commands: 10}}
links:
  default: {delay: {uniform: [2 ms, 10 ms]}}
byzantine:
  - {nodes: client 1, behaviours: [doubleSubmit]}
duration: 610 s
seeds: 1..3

cases:
  # Two commands with the same sequence number. One becomes an event, and the other gets a receipt.
  - name: repaired
    set: {parameters: {governors: 3, modes: true}}
    expect:
      {NoFalseHalt: holds, L1: holds, availability: at least 99.9 %, modes.changes: 0, faults.doubleSubmit.effective: at least 10}
  # A replica sends five false proofs with every slot, and a forged RESUME that cuts all slots.
  - name: repaired-false-proofs
    set:
      parameters: {governors: 3, modes: true}
      byzantine:
        - {nodes: client 1, behaviours: [doubleSubmit]}
        - {nodes: replica 3, behaviours: [falseHalt, forgeResume, forgeHealth]}
      clients.groups.correct.load.commands: 120
      clients.groups.attacker.load.commands: 1
      duration: 70 s
    expect:
      {NoFalseHalt: holds, L1: holds, availability: at least 99.9 %, modes.changes: 0, faults.falseHalt.effective: above 0,
      faults.forgeResume.effective: above 0}

  # One bad signature a minute, from 90 s to 390 s. A client's failures do not count against the replica's health.
  - name: repaired-bad-signatures
    set:
      n: 1
      f: 0
      clients.groups.correct.load: {every: 20 s, commands: 20}
      parameters: {modes: true}
      byzantine: [{nodes: client 1, behaviours: [{kind: spamRequests, every: 1 min}]}]
      duration: 400 s
    expect: {L1: holds, modes.changes: 0, faults.spamRequests.effective: at least 6}
  # The same attack. The correct client has completed its requests of 0 s to 29.5 s, and no later one: 30 s of 600 s.
  - name: published
    set: {variant: published, properties: [NoFalseHalt, L1]}
    expect: {NoFalseHalt: violated, L1: presumably-violated, completed: 60, availability: 5 % +- 0.1 %}

  # One HALT without evidence, at 10 s.
  - name: published-false-halt
    set:
      variant: published
      byzantine: [{nodes: replica 3, behaviours: [falseHalt, {kind: silent, to: clients}], from: 9.9 s}]
      duration: 40 s
      properties: [NoFalseHalt, L1]
    expect: {NoFalseHalt: violated, L1: presumably-violated, completed: 20}

  # One bad signature a minute. The listing never resets its count, so the sixth trips the breaker just after 361 s.
  # The correct client has completed its requests of 0 s, 20 s, … 360 s by then.
  - name: published-bad-signatures
    set:
      variant: published
      n: 1
      f: 0
      clients.groups.correct.load: {every: 20 s}
      parameters: {modes: true, forget: 0 s, xavier: 0 s}
      byzantine: [{nodes: client 1, behaviours: [{kind: spamRequests, every: 1 min}]}]
      duration: 390 s
      properties: [L1]
    expect: {L1: presumably-violated, completed: 19}

  # Two of four gateways are Byzantine, so a halt is justified. It comes before any request completes.
  - name: published-beyond-the-bound
    set:
      variant: published
      unsafe: true
      byzantine: [{nodes: replicas 2..3, behaviours: [falseHalt]}]
      duration: 31 s
      properties: [NoFalseHalt]
    expect: {NoFalseHalt: holds, completed: 0}
