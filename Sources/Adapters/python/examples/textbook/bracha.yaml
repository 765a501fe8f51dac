# nocturne --node 'python3 bracha.py' hunt bracha.yaml
name: bracha
system: bracha
n: 4
links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
duration: 200 ms
seeds: 1..20
