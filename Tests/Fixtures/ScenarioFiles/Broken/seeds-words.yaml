name: broken
system: ledger
seeds: 1-200
