# nocturne --node 'python3 chain.py' hunt chain.yaml
name: chain
system: chain
n: 3
links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
clients: {count: 2, load: {model: closed, commands: 4}}
duration: 200 ms
seeds: 1..20
