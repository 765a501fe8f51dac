name: noc-partition-heal
about: >-
  Four replicas are partitioned for ten seconds. Two against two: neither side decides, and all commands complete once
  the partition heals and the pending view change finishes. Three against one: the three are a quorum and continue,
  after a view change if the one is the primary. Only the published design forks.
system: nocturne
n: 4
f: 1

clients:
  count: 2
  load: {rate: 2/s, commands: 40}
links:
  default: {delay: 5 ms, jitter: {exponential: {mean: 1 ms}}}
  clients-to-replicas: {from: clients, to: replicas, delay: 25 ms}
  replicas-to-clients: {from: replicas, to: clients, delay: 25 ms}
stores:
  wal: {delay: 2 ms}
  ledger: {delay: 20 ms}
partitions:
  - {from: 5 s, until: 15 s, sides: [[replicas 0..1], [replicas 2..3]]}
duration: 120 s
seeds: 1..5

cases:
  # The VIEWCHANGEs are resent at most 8 s after the partition heals.
  - name: two-against-two
    expect:
      {visible.min: at most 500 ms, visible.max: at least 9 s, final.max: at most 18.5 s}
  - name: three-against-one
    set: {partitions.0.sides: [[replicas 0..2], [replica 3]]}
    expect: {visible.max: at most 500 ms, final.max: at most 500 ms}
  # A retry, the backups' timeout and the network delays: nobody waits for the partition to heal.
  - name: primary-against-three
    set: {partitions.0.sides: [[replica 0], [replicas 1..3]]}
    expect: {visible.max: at most 1.3 s, final.max: at most 1.3 s}
  # A minute without a quorum degrades all replicas. After the heal at 65 s they return within
  # T_w + T_rec + T_hold + 2 ticks = 27 s.
  - name: modes
    set:
      parameters: {modes: true}
      partitions.0.until: 65 s
      formulas: {Rejoins: "forall r: G (entered(replica: r, mode: 2) -> F[<=7s] mode(replica: r, mode: 0))"}
    expect: {ModeReturn: holds, NoFlap: holds, Rejoins: holds, modes.changes: 12, modes.SYNC_FV.first: at most 87 s}
  # Each side has a client, and continues the one session without a quorum. The gateways halt when they meet again.
  - name: published-two-against-two
    set:
      variant: published
      stores: {ledger: {delay: 20 ms}}
      parameters: {sharedSession: true}
      partitions: [{from: 5 s, until: 15 s, sides: [[replica 0, replica 2, client 0], [replica 1, replica 3, client 1]]}]
      duration: 20 s
      properties: [S1, NoFalseHalt]
      expect: {}
    expect: {S1: violated, NoFalseHalt: violated}

expect:
  Agreement: holds
  S1: holds
  S2: holds
  S2f: holds
  L2: holds
  L2c: holds
  Validity: holds
  Integrity: holds
  OutcomeUnique: holds
  completed: 80
  faults.partition.effective: at least 1
