name: broken
system: ledger
links:
  a: {loss: 120 %}
  b: {loss: 0.5}
  c: {loss: 3/2}
  d: {loss: 1/0}
  e: {loss: often}
  f: {loss: -1 %}
