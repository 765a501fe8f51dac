name: broken
system: ledger
crashes:
  - {node: replica 0, at: 1 s, restart: 3 s, every: 2 s}
  - {node: replica 1, at: 1 s, every: 5 s}
