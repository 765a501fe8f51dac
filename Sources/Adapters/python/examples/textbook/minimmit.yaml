# nocturne --node 'python3 minimmit.py' check minimmit.yaml
# Each replica may time out at any moment. With `--set mutant=finalizesEarly`, a final block can be nullified.
name: minimmit
system: minimmit
n: 6
links: {default: {delay: {uniform: [1 ms, 80 ms]}}}
duration: 1 s
seeds: 1..20
check: {timers: 1}
