name: broken
system: ledger
? [a, b]
: 1
