name: broken
system: ledger
liveness: {after: 1 s}
