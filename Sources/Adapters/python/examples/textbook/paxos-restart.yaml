# nocturne --node 'python3 paxos.py' check paxos-restart.yaml
# Once a value is chosen, can a later ballot choose another? With `--set mutant=forgetsAccepted`, it can.
name: paxos-restart
system: paxos
n: 3
links: {default: {delay: 5 ms}}
stores: {disk: {delay: 1 ms}}
check:
  with: {properties: [Agreement]}
  # With a restart, three competing proposers have too many runs. So the first PREPAREs of
  # replica 2 are lost, and the search begins when replicas 0 and 2 have chosen the value 0.
  prefix:
    - stored: {node: replica 2, store: disk}
    - lose: {from: replica 2}
    - run: {from: [replica 0, replica 2], to: [replica 0, replica 2]}
    - lose: {to: replica 1}  # It knows nothing of that value.
  # Replica 1 now proposes. Replica 2 may restart at any moment, and then proposes too.
  budgets: {crash: 1, restart: 1}
  crashing: replica 2
  timers: 0
  slowWrites: false
  reduce: sets
