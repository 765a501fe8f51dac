name: broken
system: ledger
byzantine:
  - {nodes: replica 0, behaviours: [{kind: delayTo, by: soon, to: replica 9}]}
  - {nodes: replica 0, behaviours: [{kind: delayTo, last: 0, form: 2 ms}, falseHalt]}
  - {nodes: replica 0, behaviours: [delayTo], from: 2 s, until: 1 s}
