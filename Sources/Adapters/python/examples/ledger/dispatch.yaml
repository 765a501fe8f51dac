name: dispatch
about: Two centres send ambulances while the primary crashes and restarts.
system: dispatch
events: dispatch.jsonl
links:
  default: {delay: {uniform: [5 ms, 20 ms]}}
crashes: [{node: replica 0, at: 2500 ms, restart: 8 s}]
duration: 20 s
seeds: 1..10
cases:
  - name: correct
    expect: {OneIncident: holds, completed: 7, counters.discarded: 3}
  - name: planted-bug
    set: {mutant: freesAnyIncident, check.expect: {OneIncident: violated}}
    expect: {OneIncident: violated}
