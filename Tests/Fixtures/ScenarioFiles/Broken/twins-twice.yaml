name: broken
system: ledger
byzantine:
  - {nodes: replica 0, behaviours: [{kind: twins, side: [replica 1]}]}
  - nodes: replica 0
    behaviours: [{kind: twins, side: [replica 2]}, silent]
