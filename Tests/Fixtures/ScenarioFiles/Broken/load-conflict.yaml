name: broken
system: ledger
clients:
  load: {rate: 200/s, every: 5 ms}
