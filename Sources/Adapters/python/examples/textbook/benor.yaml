# nocturne --node 'python3 benor.py' hunt benor.yaml
name: benor
system: benor
n: 3
links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
duration: 1 s
seeds: 1..20
