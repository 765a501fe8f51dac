name: broken
system: ledger
seeds: 1..9007199254740992
