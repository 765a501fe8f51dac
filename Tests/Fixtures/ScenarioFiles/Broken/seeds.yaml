name: broken
system: ledger
seeds: 200..1
