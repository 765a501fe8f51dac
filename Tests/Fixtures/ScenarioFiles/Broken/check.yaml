name: broken
system: ledger
check:
  network: mesh
  clock: timed
  budgets: {drops: 1}
  byzantine: {nodes: [9]}
  symmetry: [replica]
  with: {m: 4}
  expect: {Agreement: holds, distinct: 10 ms}
  limits: {states: 50 M}
