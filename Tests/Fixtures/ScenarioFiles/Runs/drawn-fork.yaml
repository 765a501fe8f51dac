name: drawn-fork
about: Only the seeds that draw the broken voting rule can fork.
system: signed-vote
n: 4
links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
formulas: {Agreement: "G (count v: decided(value: v) <= 1)"}
seeds: 1..30
draw:
  parameters.votesOnce: {oneOf: [true, false]}
