name: broken
system: ledger
let: {lie: {say: {type: PREPARE, from: replica 2, to: replica 1, message: 02ff}}}
byzantine: [{nodes: replica 0, behaviours: [silent]}]
schedule:
  - say: {type: PREPARE, from: replica 0, to: replica 1, message: 02FF}
  - say: {type: PREPARE, from: replica 1, to: replica 0, message: 02ff}
  - $lie
