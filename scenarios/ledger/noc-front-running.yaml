name: noc-front-running
about: >-
  The paper promises fair order matching (section 14.2). Client 0 sends an order, and client 1 sends one 100 ms later.
  A Byzantine replica holds the first back, so the second wins, in the published design and in the repair. The repair
  promises less: the first order is only delayed, and a primary cannot choose the order within a batch.
system: nocturne
n: 4
crypto: ideal

let:
  censor: [{nodes: replica 0, behaviours: [{kind: censor, of: client 0}]}]

clients:
  groups:
    victim: {load: {commands: 1}}
    rival: {load: {commands: 1, start: 100 ms}}
links:
  default: {delay: {uniform: [4 ms, 6 ms]}}
stores:
  ledger: {delay: 20 ms}
duration: 10 s

# Request 1 is the first of client 0.
formulas:
  FirstComeFirstServed: >-
    forall m: G (final(command: m) -> exists a: (submitted(command: a, request: 1) & final(command: a)))

cases:
  - name: published-no-fault
    set: {variant: published, parameters.sharedSession: true}
    expect: {FirstComeFirstServed: holds}

  # The rival takes the sequence number. The victim's retry, after 400 ms, gets a receipt.
  - name: published-held-back
    set: {variant: published, parameters.sharedSession: true, byzantine: $censor}
    expect: {FirstComeFirstServed: violated, L2: [holds, vacuous], completed: 1, rejected: 1}

  - name: repaired-no-fault
    expect: {FirstComeFirstServed: holds}

  # The retry after 400 ms and the backups' timeout of 500 ms replace the primary.
  - name: repaired-held-back
    set: {byzantine: $censor}
    expect: {FirstComeFirstServed: violated, Agreement: holds, final.max: 1 s +- 100 ms}

  # Eight orders at once; seven wait for the second slot. Backups refuse a batch that is not sorted by hash.
  - name: repaired-unsorted-batch
    set:
      formulas: off
      clients: {count: 8, load: {commands: 1, together: true}}
      parameters: {window: 1, checkpoint: 1}
      byzantine: [{nodes: replica 0, behaviours: [reorderBatch]}]
    expect: {Agreement: holds, completed: 8, faults.reorderBatch.effective: above 0}

expect:
  S1: holds
  L1: holds
  completed: 2
