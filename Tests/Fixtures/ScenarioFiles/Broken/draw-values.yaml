name: broken
system: ledger
links: {default: {delay: 1 ms}}
pauses: [{node: replica 0, at: 1 s, until: 3 s}]
crashes: [{node: replica 1, at: 1 s, restart: 2 s}, {node: replica 2, at: 1 s}]
draw:
  links.default.losss: {oneOf: [1 %]}
  links.default.delay: {oneOf: [1 ms, 1 m, fast]}
  links.default.duplicate: {between: [1 ms, 2 ms]}
  pauses.0.until: {between: [1 s, 5 s]}
  crashes.0.at: {between: [0 s, 1500 ms]}
  crashes.0.restart: {between: [1200 ms, 4 s]}
  crashes.1.node: {oneOf: [replica 1, replica 9]}
  crashes.5.at: {oneOf: [1 s]}
  parameters.checkpoint: {oneOf: [8, 10]}
