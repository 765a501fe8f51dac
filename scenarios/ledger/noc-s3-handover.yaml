name: noc-s3-handover
about: >-
  A subscriber joins while events are being committed. It must get the history and the live events in order, each once.
  In the paper, an event between reading the history and subscribing is lost, and the gap halts the system (FN-16).
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 1
  lanes: 4
  load: {rate: 40/s, commands: 60}
links:
  default: {delay: {uniform: [1 ms, 10 ms]}}
stores:
  ledger: {delay: 10 ms}
# After one second there are more events than the 32 of one page of history.
parameters: {subscribers: 1, handover: true, joinAfter: 1 s, poll: 200 ms}
duration: 10 s

cases:
  - name: late
    expect: {S3: holds, Delivery: holds}
  # Live events overtake the history, and the other way round.
  - name: race
    set:
      links.deliveries:
        {from: replicas, to: clients, loss: 20 %, duplicate: 20 %, reorder: {chance: 50 %, by: 200 ms}}
    expect: {S3: holds, Delivery: holds}
  # The only DELIVERs of the only event are lost, so no later event shows the gap.
  - name: last-lost
    set:
      clients.load.commands: 1
      parameters.joinAfter: 0 ms
      partitions: [{kind: one-way, from: 0 s, until: 1 s, sides: [replicas, clients]}]
    expect: {S3: holds, Delivery: holds}
  # The subscriber asks the Byzantine replica first.
  - name: byzantine-source
    set:
      byzantine: [{nodes: replica 0, behaviours: [forgeHistory, forgeReceipt]}]
    expect: {S3: holds, Delivery: holds, faults.forgeHistory.effective: at least 1}
  # The subscriber goes on from its logged cursor. The replicas forget it, and build their history again.
  - name: crashes
    set:
      crashes:
        - {node: client 0, at: 1100 ms, restart: 1200 ms}
        - {node: replicas, at: 1400 ms, restart: 1500 ms}
    expect: {S3: holds, Delivery: holds}
  # For 'check': the subscriber joins at any moment, before, between or after two events. One message may be lost.
  - name: any-moment
    set:
      n: 1
      f: 0
      clients.load: {model: closed, commands: 2}
      check: {clock: frozen, commands: 0, views: 1, timers: {poll: 2}, budgets: {drop: 1}, heals: true}
      check.expect: {S3: holds, Delivery: holds}
    expect: {S3: holds, Delivery: holds}

  - name: published-quiet-moment
    set:
      variant: published
      clients: {count: 1, load: {rate: 2/s, commands: 4}}
      links.default.delay: 5 ms
      stores.ledger.delay: 20 ms
      parameters: {subscribers: 1, joinAfter: 200 ms}
    expect: {S3: holds, completed: 4}

  # The history is read at 520 ms, the second event is committed at 525 ms, and the subscription arrives at 530 ms.
  - name: published-event-in-between
    set:
      variant: published
      clients: {count: 1, load: {rate: 2/s, commands: 4}}
      links.default.delay: 5 ms
      stores.ledger.delay: 20 ms
      parameters: {subscribers: 1, joinAfter: 515 ms}
      properties: [S3, NoFalseHalt]
      check:
        with: {n: 1, f: 0, properties: [S3], expect: {}}
        commands: 2
        timers: {subscribe: 1, finalise: 1}
        expect: {S3: violated}
    expect: {S3: violated, NoFalseHalt: violated, completed: 2}
