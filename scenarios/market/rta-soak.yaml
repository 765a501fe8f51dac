name: rta-soak
about: >-
  Tokens are conserved and no task is paid twice, while workers crash, cheat and claim old leases, and messages are lost and
  duplicated. Memory does not grow. '.ci/long market' runs it for a million tasks.
system: compute-market
crypto: ideal
parameters:
  workers: 64
  capacity: 2
  service: 20 ms
  lease: 500 ms
  attempts: 8
  retry: 300 ms
  audit: 5 %
  lowestCost: 50k
  highestCost: 150k
  stake: 1000M
  penalty: 1k
clients: {count: 10, lanes: 32, load: {pattern: poisson, rate: 100/s, rest: 5 s}}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}, loss: 1 %, duplicate: 1 %}
crashes:
  - {node: workers 4..7, at: 1 s, restart: 2 s, every: 3 s}
byzantine:
  - {nodes: worker 0, behaviours: [forgeResults]}
  - {nodes: worker 1, behaviours: [claimAllEpochs]}
  - {nodes: worker 2, behaviours: [{kind: delayTo, by: 300 ms}]}
duration: 10 s
limits: {events: 100M}
expect:
  R1: holds
  R2: holds
  R3: holds
  R5: holds
  FairSlashing: holds
  censored: 0
  counters.slashes: above 0
  counters.leases/payments: above 100 %
  memory.peak: below 2 MiB
