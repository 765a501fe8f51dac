name: noc-deployment
about: >-
  A ledger for 200 editors, with seven replicas in Virginia (us-east-1), Ireland (eu-west-1) and Oregon (us-west-2).
  It goes on without Ireland, and after a silent primary. Without Virginia it must wait, so that case has looser bounds.
system: nocturne
n: 7
regions:
  replicas: [us-east-1, eu-west-1, us-west-2]
  clients: [us-east-1, eu-west-1, us-west-2]
stores: {wal: {delay: 1 ms}, ledger: {delay: 5 ms}}
clients:
  count: 200
  load: {pattern: poisson, rate: 6/min, rest: 2 s}
duration: 60 s
expect: {final.p50: at most 300 ms, final.p99: at most 1500 ms, availability: at least 95 %, outage: at most 2 s}
cases:
  - name: healthy
  - name: ireland-down
    set: {crashes: [{node: replicas in eu-west-1, at: 20 s, restart: 40 s}]}
    expect: {during-crash.p90: at most 400 ms}
  - name: virginia-cut-off
    set: {partitions: [{from: 20 s, until: 40 s, sides: [us-east-1, others]}]}
    expect: {final.p99: at most 30 s, availability: at least 55 %, outage: at most 30 s}
  - name: silent-primary
    set: {byzantine: [{nodes: replica 0, behaviours: [silent], from: 20 s}]}
