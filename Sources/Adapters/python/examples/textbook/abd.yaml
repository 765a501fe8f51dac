# nocturne --node 'python3 abd.py' hunt abd.yaml
name: abd
system: abd
n: 3
links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
clients: {count: 3, load: {model: closed, commands: 4}}
duration: 500 ms
seeds: 1..20
