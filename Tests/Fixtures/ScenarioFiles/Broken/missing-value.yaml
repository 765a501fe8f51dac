name: broken
system: ledger
n:
about: ~
clients:
  count: null
expect:
  Agreement:
