name: broken
system: ledger
byzantine:
  - {nodes: replica 3, behaviours: [equivocatePrePrepare, {kind: twins}, {sort: silent}]}
