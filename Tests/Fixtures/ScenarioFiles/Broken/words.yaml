name: broken
system: ledger
crypto: fast
mode: simulated
variant: mended
clients:
  load: {model: opened, pattern: Poisson}
