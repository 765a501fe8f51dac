name: broken
system: ledger
clients: {count: 2}
byzantine:
  - {nodes: client 0, behaviours: [reorderBatch]}
  - {nodes: [replica 0, client 1], behaviours: [delayTo, kind: reorderBatch]}
