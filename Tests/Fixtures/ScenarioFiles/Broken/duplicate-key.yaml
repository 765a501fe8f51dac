name: broken
system: ledger
n: 4
f: 1
n: 7
