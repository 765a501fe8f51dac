name: broken
system: ledger
byzantine:
  - {nodes: replicas 1..2, behaviours: [silent]}
