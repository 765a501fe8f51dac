name: broken
system: ledger
let: {a: $b, b: $a, n: 4, replicaDelay: 25 ms, 1st: 2}
links:
  x: {delay: $replicaDelai}
  y: {delay: $a}
  z: {loss: $replicaDelay}
