name: broken
system: ledger
unsafe: yes
links:
  a: {fifo: on}
  b: {fifo: tRUE}
parameters: {anchors: 1}
