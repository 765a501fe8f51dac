name: broken
system: ledger
liveness: {after: 1 s, within: 2 s}
duration: 10 s
schedule:
  - heal: all
  - {heal: core, crash: replica 0}
  - heal: core
  - then: run
