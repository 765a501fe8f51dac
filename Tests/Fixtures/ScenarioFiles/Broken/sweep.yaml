name: broken
system: ledger
sweep:
  n: [4, 4]
  f: []
  replicaDelay: [1 ms]
  clients.count: 3
  links.default.delay: [1 ms, soon]
