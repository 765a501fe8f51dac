name: broken
system: ledger
links:
  a: {delay: {gaussian: {mean: 1 ms}}}
  b: {delay: {normal: {mean: 1 ms}}}
  c: {delay: {uniform: [5 ms, 1 ms]}}
  d: {delay: {uniform: [5 ms]}}
  e: {delay: {empirical: []}}
  f: {delay: {lognormal: {median: 1 ms, sigma: 5000}}}
  g: {delay: {pareto: {minimum: 1 ms, alpha: 0}}}
  h: {delay: {normal: {mean: 1 ms}, uniform: [1 ms, 2 ms]}}
  i: {delay: [1 ms]}
  j: {delay: {}}
