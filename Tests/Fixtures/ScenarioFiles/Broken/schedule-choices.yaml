name: broken
system: ledger
schedule:
  - {start: replica 0, at: 1 s}
  - {crash: replica 0, choices: [1]}
  - start: replica 1
  - {client: client 0, choices: [-1]}
  - {restart: replica 0, surviving: [1]}
  - {crash: twin 0, surviving: [0]}
check:
  prefix:
    - start: replica 0
    - {client: client 0, choices: [1]}
    - stored: {node: replica 0, store: wal, fails: true}
    - {crash: replica 0, surviving: [1]}
