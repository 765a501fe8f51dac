name: partition-heal
system: ledger
n: 4
clients: {count: 2, load: {model: closed, outstanding: 2, commands: 100}}
links:
  default: {delay: {lognormal: {median: 20 ms, sigma: 0.35}}, loss: 0.5 %}
partitions:
  - {from: 10 s, until: 70 s, sides: [replicas 0..1, replicas 2..3]}
crashes: [{node: replica 3, at: 2 s, restart: 4 s}]
duration: 2 min
seeds: 1..20
expect: {Agreement: holds, completed: at least 100}
