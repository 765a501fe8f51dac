name: noc-deployment
about: >-
  A ledger for 200 editors, with seven replicas in Virginia, Ireland and Oregon. It survives the loss of Ireland's two
  replicas, and a silent primary. It does not survive the loss of Virginia's three, so that case has bounds of its own.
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
expect: {final.p50: at most 300 ms, final.p99: at most 1500 ms, availability: at least 95 %}
cases:
  - name: healthy
  - name: ireland-down
    set: {crashes: [{node: replicas in eu-west-1, at: 20 s, restart: 40 s}]}
    expect: {during-crash.p90: at most 400 ms}
  - name: virginia-cut-off
    set: {partitions: [{from: 20 s, until: 40 s, sides: [us-east-1, others]}]}
    expect: {final.p99: at most 30 s, availability: at least 55 %, after-partition.p50: at most 400 ms}
  - name: silent-primary
    set: {byzantine: [{nodes: replica 0, behaviours: [silent], from: 20 s}]}
