name: broken
system: leger
parameters: {anything: goes}
crashes:
  - {node: replica 99, at: 5 s, restart: 4 s}
expect: {Whatever: holds}
