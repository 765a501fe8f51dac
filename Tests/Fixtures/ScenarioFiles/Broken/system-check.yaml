name: broken
system: ledger
parameters:
  checkpoint: 10
