name: broken
system: ledger
partitions:
  - {from: 60 s, until: 30 s, sides: [replicas 0..1, replicas 2..3]}
crashes:
  - {node: replica 0, at: 5 s, restart: 5 s}
pauses:
  - {node: replica 0, at: 5 s, until: 4 s}
