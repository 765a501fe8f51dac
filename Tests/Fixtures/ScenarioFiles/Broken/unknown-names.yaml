name: broken
system: ledger
parameters: {windows: 64, order: alphabet}
stores: {disk: {delay: 1 ms}}
costs: {sing: 64 us}
properties: [S1, Agrement]
mutant: rawBatchTimes
byzantine:
  - {nodes: replica 1, behaviours: [silence]}
  - {nodes: replica 1, behaviours: [{kind: twins, sides: [replica 0]}]}
expect: {Agremeent: holds, visible.p55: 160 ms}
variant: {xavir: published}
