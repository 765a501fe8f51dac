name: broken
system: ledger
n: 250
clients: {count: 16200}
