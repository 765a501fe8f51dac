name: broken
system: ledger
schedule:
  - heal: core
