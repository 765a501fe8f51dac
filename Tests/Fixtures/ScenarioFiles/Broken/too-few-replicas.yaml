name: broken
system: ledger
n: 3
f: 1
