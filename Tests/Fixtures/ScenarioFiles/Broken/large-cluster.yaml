name: broken
system: ledger
n: 256
f: 255
