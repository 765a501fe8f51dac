name: broken
system: ledger
quorum: 5
