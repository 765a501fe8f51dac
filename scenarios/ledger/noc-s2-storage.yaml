name: noc-s2-storage
about: >-
  What a client has seen stays durable. A power cut crashes all replicas during writes, and loses what their ledger
  stores had acknowledged but not written. One such faulty store is tolerated, because the other ledgers have the data.
  With two, a final outcome is in a single ledger; if the logs are lost too, the others decide the slot again. If the
  power fails between a slot's write and its anchor, the anchor is signed at the restart. The published design loses
  final events with one faulty store.
system: nocturne
n: 4
f: 1

clients:
  count: 2
  load: {rate: 10/s, commands: 10}
links:
  default: {delay: {uniform: [4 ms, 6 ms]}}
stores:
  wal: {delay: 1 ms}
  ledger: {delay: 60 ms}
# The sixth commands of the clients, due at 500 ms, are decided by then, and their slot is being written.
crashes: [{node: replicas, at: 560 ms, restart: 1 s}]
duration: 20 s

let:
  # The client sees the event after five hops, three writes to the log and one to the ledger: 25 + 3 + 60 = 88 ms.
  # No fact has that time. So the formula has it in microseconds, and its cases expect it as visible.max.
  stamps: {StampedBeforeShown: "forall t: G (bound(time: t) -> t <= 88000)"}

cases:
  - {name: no-faulty-store}

  - name: one-faulty-store
    set:
      stores.ledger.faults: [{kind: ackBeforeDurable, nodes: replica 3, by: 2 s}]
    expect: {faults.ackBeforeDurable.effective: at least 5}

  # The two replicas with faulty stores vouch for a slot first: it is visible, but durable nowhere.
  # Replica 1 has a slow store, so that with the anchor of replica 0 it is final, and in one ledger alone.
  - name: two-faulty-stores
    set:
      unsafe: true
      stores.ledger.faults:
        - {kind: ackBeforeDurable, nodes: replicas 2..3, by: 2 s}
        - {kind: delay, nodes: replica 1, by: 5 s, until: 500 ms}
    expect:
      S2: violated
      S2f: violated
      Durability: violated
      faults.ackBeforeDurable.effective: at least 10

  # The same with the logs, while replica 1 and client 1 are cut off. Only replica 0 knows then of what client 0
  # was shown, and it does not come back: the other three give the slots to client 1, and refuse the last commands of
  # client 0, which to them has left out the beginning of its lane.
  - name: two-faulty-disks
    set:
      unsafe: true
      stores.wal.faults: [{kind: ackBeforeDurable, nodes: replicas 2..3, by: 2 s}]
      stores.ledger.faults: [{kind: ackBeforeDurable, nodes: replicas 2..3, by: 2 s}]
      partitions:
        - {until: 600 ms, sides: [[replica 1, client 1], [replica 0, replicas 2..3, client 0]]}
      crashes:
        - {node: replica 0, at: 560 ms}
        - {node: replicas 1..3, at: 560 ms, restart: 1 s}
    expect:
      S2: violated
      S2f: violated
      Durability: violated
      Agreement: violated
      # These follow from deciding one slot twice.
      S1: violated
      S4: violated
      L2: violated
      MonotoneFinality: violated
      completed: 15
      rejected: 5

  # A replica takes 20 ms to sign an anchor. The first slot is durable everywhere at 74 ms at the earliest, and
  # the power fails at 80 ms: nobody has seen an anchor by then, and all of them come after the restart.
  - name: power-cut-before-anchor
    set:
      links.default.delay: 5 ms
      clients: {count: 1, load: {rate: 1/s, commands: 1}}
      costs: {sign.a: 20 ms}
      crashes: [{node: replicas, at: 80 ms, restart: 1 s}]
    expect:
      L2: [holds, vacuous]
      L2c: [holds, vacuous]
      visible.min: at least 1 s
      completed: 1

  # The paper verifies S2 by comparing the record's timestamp with the time at which a client sees it. If the replicas'
  # clocks are 200 ms ahead of the client's, that comparison fails although S2 holds.
  - name: exact-clocks
    set:
      links.default.delay: 5 ms
      clients: {count: 1, load: {rate: 1/s, commands: 1}}
      crashes: []
      formulas: $stamps
      properties: [S2, StampedBeforeShown]
      expect: {}
    expect: {S2: holds, StampedBeforeShown: holds, visible.max: 88 ms}
  - name: skewed-clocks
    set:
      links.default.delay: 5 ms
      clients: {count: 1, load: {rate: 1/s, commands: 1}}
      crashes: []
      clocks: {ahead: {nodes: replicas, skew: 200 ms}}
      formulas: $stamps
      properties: [S2, StampedBeforeShown]
      expect: {}
    expect: {S2: holds, StampedBeforeShown: violated, visible.max: 88 ms}

  - name: published-no-faulty-store
    set: {variant: published, stores.wal: off, duration: 5 s, expect: {}}
    expect: {S2: holds, Durability: holds, L1: holds, completed: 20}

  # Gateway 0 cannot reach its peers. Its write calls return at once, so it finalises five events of client 0, one in
  # 110 ms. The power cut loses them, and no gateway can accept that client's sixth event.
  - name: published-one-faulty-store
    set:
      variant: published
      stores.wal: off
      stores.ledger.faults: [{kind: ackBeforeDurable, nodes: replica 0, by: 2 s}]
      partitions: [{until: 600 ms, sides: [[replica 0], [replicas 1..3]]}]
      duration: 5 s
      expect: {}
    expect: {S2: violated, Durability: violated, L1: presumably-violated, completed: 15}

  # The event is durable at 65 ms, and would be signed at 85 ms. The retry counts as a duplicate. So the client holds a
  # receipt for an event that is in the ledger, and that no gateway has signed.
  - name: published-power-cut-before-signature
    set:
      variant: published
      n: 1
      f: 0
      stores.wal: off
      links.default.delay: 5 ms
      clients: {count: 1, load: {rate: 1/s, commands: 1}}
      costs: {sign.a: 20 ms}
      crashes: [{node: replicas, at: 75 ms, restart: 1 s}]
      parameters.retransmission: new
      formulas: {ReceiptIsTrue: "forall m: G !(discarded(command: m) & stored(outcome: m))"}
      duration: 2 s
      expect: {}
    expect: {ReceiptIsTrue: violated, rejected: 1}

expect:
  S1: holds
  S2: holds
  S2f: holds
  S4: holds
  L1: holds
  L2: holds
  L2c: holds
  Agreement: holds
  Validity: holds
  Integrity: holds
  OutcomeUnique: holds
  Durability: holds
  MonotoneFinality: holds
  completed: 20
