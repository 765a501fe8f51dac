name: broken
system: ledger
partitions:
  - {sides: [replicas 0..2, replicas 2..3]}
  - {sides: [replicas]}
  - {kind: flapping, sides: [replica 0, replica 1]}
  - {kind: permanent, until: 5 s, period: 1 s, sides: [replica 0, replica 1]}
  - {sides: [replica 0, []]}
