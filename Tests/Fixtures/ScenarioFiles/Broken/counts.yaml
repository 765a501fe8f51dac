name: broken
system: ledger
n: 0
f: -1
cores: 1.5
clients: {count: many, lanes: 99999999999999999999}
