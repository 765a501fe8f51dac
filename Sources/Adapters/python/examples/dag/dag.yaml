# nocturne --node 'python3 dag.py' hunt dag.yaml
name: dag
about: Four replicas order four requests in about a dozen rounds. There are no faults; `hunt` adds them.
system: dag
n: 4
clients: {count: 2, load: {model: closed, commands: 2}}
parameters: {retryLimit: 400 ms}
links: {default: {delay: {uniform: [5 ms, 35 ms]}}}
stores: {wal: {delay: 1 ms}}
duration: 1 s
seeds: 1..10
