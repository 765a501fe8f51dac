name: simplex
about: Four replicas of Simplex order six requests. There are no faults; `hunt` adds them.
system: simplex
n: 4
clients: {count: 2, payload: 0 B, load: {rate: 20/s, commands: 3}}
parameters: {retry: 200 ms, retryLimit: 200 ms}
links:
  default: {delay: {uniform: [5 ms, 50 ms]}}
stores:
  wal: {delay: 2 ms}
duration: 1 s
seeds: 1..10
