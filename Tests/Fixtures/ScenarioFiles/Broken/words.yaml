name: broken
system: ledger
crypto: fast
variant: mended
clients:
  load: {model: opened, pattern: Poisson}
