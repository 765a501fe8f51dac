name: my scenario!
system: ledger
links:
  a.b: {delay: 1 ms}
  9: {delay: 1 ms}
let: {€: 1}
