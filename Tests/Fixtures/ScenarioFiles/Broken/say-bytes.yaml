name: broken
system: ledger
byzantine: [{nodes: replica 0, behaviours: [silent]}]
schedule:
  - say: {type: PREPARE, from: replica 0, to: replica 1, message: 02fg}
  - say: {type: PREPARE, from: replica 0, to: replica 1, message: 02f}
  - say: {type: PREPARE, from: replica 0, to: replica 1, message: ""}
  - say: {type: PREPARE, from: replica 0, to: replica 1, message: 02ffff}
  - say: {type: PREPARE, from: replica 0, to: replica 1, message: 03ff}
  - say: {type: PREPARED, from: replica 0, to: replica 1, message: 02ff}
  - say: {type: PREPARE, from: replica 0, to: replica 4, message: 02ff}
  - say: {type: PREPARE, from: replica 0, to: replica 1}
  - {say: {type: PREPARE, from: replica 0, to: replica 1, message: 02ff}, crash: replica 0}
