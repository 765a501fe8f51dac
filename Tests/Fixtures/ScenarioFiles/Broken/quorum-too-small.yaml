name: broken
system: ledger
n: 5
f: 1
quorum: 3
