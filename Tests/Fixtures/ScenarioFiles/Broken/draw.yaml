name: broken
system: ledger
links: {default: {delay: 1 ms}}
pauses: [{node: replica 0, at: 1 s, until: 3 s}]
crashes: [{node: replica 1, at: 1 s, restart: 2 s}, {node: replica 2, at: 1 s}]
draw:
  links.default.losss: {oneOf: [1 %]}
  links.default.delay: {oneOf: [1 ms, 1 m, fast]}
  links.default.loss: {between: [5 %, 1 %]}
  links.default.duplicate: {between: [1 %, 1 ms]}
  links.default.corrupt: {between: [1 %]}
  links.default.fifo: {oneOf: ["true"], between: [1, 2]}
  pauses.0.until: {between: [1 s, 5 s]}
  crashes.0.at: {between: [0 s, 1500 ms]}
  crashes.0.restart: {between: [1200 ms, 4 s]}
  crashes.1.node: {oneOf: [replica 1, replica 9]}
  crashes.5: {chance: 50 %}
  partitions.0: {chance: 50 %}
  byzantine.0.nodes: {some: replicas, count: [1, 9]}
  partitions.0.sides: {split: replica 0}
  seeds: {oneOf: [1, 2]}
  nobody.1: {chance: 1 %}
