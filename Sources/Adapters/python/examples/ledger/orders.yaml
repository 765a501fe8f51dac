name: orders
about: Three traders, and a primary that equivocates.
system: orders
events: orders.jsonl
links:
  default: {delay: {uniform: [5 ms, 20 ms]}}
byzantine: [{nodes: replica 0, behaviours: [equivocatePrePrepare]}]
duration: 20 s
seeds: 1..10
cases:
  - name: correct
    expect: {WithinLimits: holds, completed: 6, counters.discarded: 2}
  - name: planted-bug
    set: {mutant: checksFirstPriceOnly, check.expect: {WithinLimits: violated}}
    expect: {WithinLimits: violated}
