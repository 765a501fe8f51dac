name: broken
system: ledger
clients:
    count: 2
  lanes: 3
