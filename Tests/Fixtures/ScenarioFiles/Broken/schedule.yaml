name: broken
system: ledger
schedule:
  - deliver: {type: PREPREPAR, from: replica 0, to: replica 9}
  - {crash: replica 0, restart: replica 0}
  - {at: 5 s}
  - then: run
  - timer: {node: replica 1, name: overdue}
  - stored: {node: replicas, store: disk}
  - jump: replica 1
