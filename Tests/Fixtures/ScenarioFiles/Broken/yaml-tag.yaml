name: broken
system: ledger
n: !!int four
f: &x 1
f: 2
