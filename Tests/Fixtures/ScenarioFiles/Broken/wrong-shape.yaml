name: broken
system: ledger
clients: 5
links: [25 ms]
crashes: {node: replica 0, at: 1 s}
n: [4]
expect: holds
stores: 5 ms
parameters: 7
properties: S1
links2: x
