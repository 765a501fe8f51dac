name: pysyncobj-cleared-journal
about: >-
  PySyncObj 0.3.17 loses an acknowledged write. Replica 1 restarts after it has written a snapshot, and before it has
  cut its journal. Replica 2 lags behind, so only replica 0 still has the write, and it is down.
system: pysyncobj
n: 3
seeds: 57
duration: 6 s
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
stores:
  files: {delay: 100 us}
parameters: {logCompactionMinEntries: 2}
clients:
  count: 3
  load: {model: closed, think: 100 ms}
partitions:
  - {from: 1500 ms, until: 3 s, sides: [replica 2, [replica 0, replica 1]]}
crashes:
  - {node: replica 0, at: 3 s}
  - {node: replica 1, at: 3 s, restart: 3100 ms}
formulas:
  NoLostCommand: "forall p: G (count r: applied(position: p, request: r) <= 1)"
