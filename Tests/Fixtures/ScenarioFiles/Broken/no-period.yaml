name: broken
system: ledger
partitions:
  - {kind: flapping, from: 1 s, period: 0 s, sides: [replica 0, replica 1]}
  - {kind: symmetric, from: 1 s, period: 0 s, sides: [replica 0, replica 1]}
  - {kind: flapping, from: 1 s, sides: [replica 0, replica 1]}
expect:
  completed: 9223372036854775807 * 2
