name: election
about: Three replicas elect a leader again and again. There are no faults; hunt adds them.
system: election
n: 3
duration: 2 s
links:
  default: {delay: {uniform: [1 ms, 10 ms]}}
stores:
  votes: {delay: {uniform: [1 ms, 3 ms]}}
formulas:
  OneLeader: "forall t: G (count r: elected(replica: r, term: t) <= 1)"
  SomeLeader: "F (exists r, t: elected(replica: r, term: t))"
