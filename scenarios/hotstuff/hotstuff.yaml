name: hotstuff
about: >-
  Four replicas run twelve views of chained HotStuff, with a new leader in each, and order two requests. There are no
  faults: `hunt` adds its own.
system: hotstuff
n: 4
# A leader waits 80 ms for a batch, so a good view lasts about as long as one that times out.
parameters: {lastView: 12, tenure: 1, values: 1000, timeout: 100 ms, timeoutLimit: 100 ms, batchWait: 80 ms, retry: 300 ms}
clients: {count: 1, load: {model: closed, commands: 2}}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
stores:
  wal: {delay: 1 ms}
duration: 2 s
seeds: 1..20
expect: {Agreement: holds, Validity: holds, AtMostOnce: holds}

# A commit takes four views, so `check` keeps only one correct replica, and the quorum is 2. Its Byzantine leader may
# propose either of two values on every certificate that it can complete, once in each view; a second proposal takes minutes.
# The search reaches commits, but it is too small for the known bugs: use `hunt` for those.
check:
  with:
    n: 2
    f: 1
    unsafe: true
    clients: {count: 0}
    parameters: {lastView: 4, tenure: 4, values: 2}
    properties: [Agreement]
    expect: {}
  timers: 0
  byzantine: {nodes: replica 0, closure: {types: [PROPOSE], perTypeViewSlot: 1, relay: false}}
  expect: {Agreement: holds}
