name: broken
system: ledger
unsafe: yes
links:
  a: {fifo: on}
  b: {fifo: True}
parameters: {anchors: 1}
