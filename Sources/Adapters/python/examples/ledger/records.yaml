name: records
about: A patient and two hospitals. A partition cuts off one replica.
system: records
events: records.jsonl
links:
  default: {delay: {uniform: [5 ms, 20 ms]}}
partitions: [{from: 1500 ms, until: 6 s, sides: [[replica 3], [replicas 0..2]]}]
duration: 20 s
seeds: 1..10
cases:
  - name: correct
    expect: {Consent: holds, completed: 7, counters.discarded: 3}
  - name: planted-bug
    set: {mutant: authorKeepsAccess, check.expect: {Consent: violated}}
    expect: {Consent: violated}
