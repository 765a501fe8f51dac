name: broken
system: ledger
n: 4
stores:
  wal:
    faults: [{kind: unavailable, nodes: replicas, from: 1 s, until: 2 s}]
  ledger:
    faults: [{kind: rollback, nodes: replicas 1..2, by: 1 s}]
