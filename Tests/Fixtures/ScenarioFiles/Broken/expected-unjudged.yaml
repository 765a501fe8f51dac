name: broken
system: ledger
properties: [S1]
expect: {S1: holds, Agreement: holds, completed: 4}
cases:
  - {name: one}
  - {name: two, expect: {L1: holds}}
