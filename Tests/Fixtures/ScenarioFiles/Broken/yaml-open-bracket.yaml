name: broken
system: ledger
links:
  all: {delay: 25 ms
n: 4
