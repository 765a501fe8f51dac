name: noc-quorum-fork
about: >-
  Five replicas decide with three votes, as for n = 4, so two quorums may share only a Byzantine replica. Replica 0
  runs as twins: one copy talks with replicas 1 and 2, the other with replicas 3 and 4. The schedule leads the two
  groups to decide different batches for slot 1.
system: nocturne
n: 5
f: 1
quorum: 3
unsafe: true

clients:
  count: 2
  load: {rate: 1/s, commands: 1}
links:
  default: {delay: 5 ms}
byzantine:
  - nodes: replica 0
    behaviours: [{kind: twins, side: [replica 3, replica 4, client 1]}]
duration: 5 s

# Each step performs one pending input: two requests, one for each copy of replica 0; then
# the three phases on both sides, every vote logged before it leaves. The last two steps decide.
schedule:
  - client: {node: client 0}
  - client: {node: client 1}
  - deliver: {type: REQUEST, from: client 0, to: replica 0}
  - deliver: {type: REQUEST, from: client 1, to: replica 0}
  - stored: {node: replica 0, store: wal}
  - stored: {node: replica 0, store: wal}
  - deliver: {type: PREPREPARE, from: replica 0, to: replica 1}
  - deliver: {type: PREPREPARE, from: replica 0, to: replica 2}
  - deliver: {type: PREPREPARE, from: replica 0, to: replica 3}
  - deliver: {type: PREPREPARE, from: replica 0, to: replica 4}
  - stored: {node: replica 1, store: wal}
  - stored: {node: replica 2, store: wal}
  - stored: {node: replica 3, store: wal}
  - stored: {node: replica 4, store: wal}
  - deliver: {type: PREPARE, from: replica 1, to: replica 0}
  - deliver: {type: PREPARE, from: replica 1, to: replica 2}
  - deliver: {type: PREPARE, from: replica 2, to: replica 0}
  - deliver: {type: PREPARE, from: replica 2, to: replica 1}
  - deliver: {type: PREPARE, from: replica 3, to: replica 0}
  - deliver: {type: PREPARE, from: replica 3, to: replica 4}
  - deliver: {type: PREPARE, from: replica 4, to: replica 0}
  - deliver: {type: PREPARE, from: replica 4, to: replica 3}
  - stored: {node: replica 2, store: wal}
  - stored: {node: replica 0, store: wal}
  - stored: {node: replica 1, store: wal}
  - stored: {node: replica 4, store: wal}
  - stored: {node: replica 0, store: wal}
  - stored: {node: replica 3, store: wal}
  - deliver: {type: COMMIT, from: replica 2, to: replica 1}
  - deliver: {type: COMMIT, from: replica 0, to: replica 1}
  - deliver: {type: COMMIT, from: replica 4, to: replica 3}
  - deliver: {type: COMMIT, from: replica 0, to: replica 3}
  - then: stop

expect:
  Agreement: violated
  S4: violated
  QuorumIntersection: violated
  L1: presumably-violated
