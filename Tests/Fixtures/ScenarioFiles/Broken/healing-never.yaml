name: broken
system: ledger
liveness: {within: 2 s}
schedule:
  - crash: replica 0
