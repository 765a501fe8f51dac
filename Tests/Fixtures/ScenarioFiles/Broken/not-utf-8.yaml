name: broken
system: ledger
about: café
