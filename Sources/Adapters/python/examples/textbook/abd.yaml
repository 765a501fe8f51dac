# nocturne --node 'python3 abd.py' hunt abd.yaml
name: abd
system: abd
n: 3
links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
clients: {count: 3, mix: {read: 3, write: 1}, load: {model: closed, commands: 6}}
duration: 500 ms
seeds: 1..20
