name: bft
about: Validators that tolerate Byzantine faults, and two clients. There are no faults; hunt adds them.
system: bft
duration: 1 s
let: {validators: 4, planted: none}
roles:
  node:
    count: $validators
    args: [run, /]
    environment: {BUG: $planted}
    facts:
      committed: commits {block} at height {height}
      accused: validator {validator} has signed twice
  app: {client: true, count: 2}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
stores:
  files: {delay: {uniform: [100 us, 1 ms]}}
