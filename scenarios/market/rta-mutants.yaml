name: rta-mutants
about: >-
  Each planted bug and each published flaw violates its property. The cases 'correct' and 'correct-replicated' have the same faults,
  and every property holds in them.
system: compute-market
crypto: ideal
parameters:
  workers: 12
  realms: 2
  audit: 30 %
  lowestCost: 100k
  highestCost: 200k
  lowestLimit: 50k
  highestLimit: 650k
  funds: 3M
  service: 200 ms
  lease: 2 s
  flight: 1 s
  deadline: 8 s
clients: {count: 3, lanes: 10, load: {rate: 10/s, commands: 30}}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
pauses:
  - {node: workers 2..3, at: 1100 ms, until: 4 s}
byzantine:
  - {nodes: worker 0, behaviours: [forgeResults]}
  - {nodes: worker 1, behaviours: [proxyProofs]}
  - {nodes: relay 0, behaviours: [interceptHandshake, impersonateWorkers]}
duration: 14 s
seeds: 1..5

cases:
  - name: correct
