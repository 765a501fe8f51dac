name: etcd-snapshot-election
about: >-
  etcd's Raft 3.4.23 panics. Replica 2 falls behind and gets a snapshot. While its slow disk writes that snapshot,
  it hears no leader, and starts an election.
system: etcd-raft
n: 3
duration: 6 s
links:
  default: {delay: {uniform: [1 ms, 30 ms]}}
stores:
  wal:
    delay: 1 ms
    faults: [{kind: delay, nodes: replica 2, from: 3 s, by: 1500 ms}]
parameters: {electionTicks: 4, ticksDuringSnapshot: true}
clients:
  count: 1
  load: {model: closed, think: 100 ms}
partitions:
  - {from: 1500 ms, until: 3 s, sides: [replica 2, [replica 0, replica 1]]}
  - {from: 3300 ms, sides: [replica 2, [replica 0, replica 1]]}
operator:
  - {at: 2900 ms, request: snapshot}
