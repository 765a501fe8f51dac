name: broken
system: ledger
about: "never closed
n: 4
