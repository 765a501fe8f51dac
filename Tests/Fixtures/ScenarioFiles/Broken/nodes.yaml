name: broken
system: ledger
crashes:
  - {node: replica 4, at: 1 s}
  - {node: replicas 2..9, at: 1 s}
  - {node: replicaz, at: 1 s}
  - {node: replica, at: 1 s}
  - {node: [client 0, observer 0], at: 1 s}
  - {node: 7, at: 1 s}
  - {node: replicas 3..1, at: 1 s}
links:
  a: {from: {all: 1}, to: [[all]]}
