# nocturne --node 'python3 paxos.py' hunt paxos.yaml
name: paxos
system: paxos
n: 3
links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
stores: {disk: {delay: 1 ms}}
duration: 1 s
seeds: 1..20

# nocturne --node 'python3 paxos.py' check paxos.yaml
# Can three competing proposers choose two values? With `--set mutant=proposesOwn`, they can.
check:
  with: {properties: [Agreement]}
  budgets: {duplicate: 0}  # One duplicate gives more than four times as many states.
  timers: 0
  slowWrites: false
  reduce: sets
