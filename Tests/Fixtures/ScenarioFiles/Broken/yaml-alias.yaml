name: broken
system: ledger
links:
  a: &d {delay: 25 ms}
  b: *d
n: seven
