# `all-faults` without the optional parts. Tests pin its seeds, so it does not follow the shipped scenario.
name: all-faults
system: nocturne
n: 4
f: 1
crypto: ideal

let:
  # The replicas that may be Byzantine.
  bad: replica 0

clients:
  count: 2
  lanes: 2
  load: {rate: 10/s, commands: 12, together: true}
links:
  default: {delay: {uniform: [1 ms, 10 ms]}}
stores:
  wal:
    delay: 2 ms
    faults:
      - {kind: delay, nodes: replica 0, from: 100 ms, until: 2 s, chance: 20 %, by: 20 ms}
      - {kind: unavailable, nodes: replica 0, from: 100 ms, until: 2 s, chance: 20 %}
      - {kind: torn, chance: 50 %}
      - {kind: ackBeforeDurable, nodes: $bad, chance: 20 %, by: 20 ms}
      - {kind: truncateTail, nodes: $bad, by: 20 ms}
      - {kind: rollback, nodes: $bad, by: 200 ms}
      - {kind: bitRot, nodes: $bad, chance: 5 %}
  ledger:
    delay: 10 ms
    faults:
      - {kind: delay, nodes: replica 0, from: 100 ms, until: 2 s, chance: 20 %, by: 100 ms}
      - {kind: unavailable, nodes: replica 0, from: 100 ms, until: 2 s, chance: 20 %}
      - {kind: torn, chance: 50 %}
      - {kind: ackBeforeDurable, nodes: $bad, chance: 20 %, by: 50 ms}
      - {kind: truncateTail, nodes: $bad, by: 50 ms}
      - {kind: rollback, nodes: $bad, by: 500 ms}
      - {kind: bitRot, nodes: $bad, chance: 5 %}
clocks:
  one: {nodes: replica 0, skew: 0 ms, drift: 0 ppm}
  other: {nodes: replica 0, skew: 0 ms, drift: 0 ppm, from: 1 s}
partitions:
  - {from: 200 ms, until: 3 s, sides: [replica 0, replica 1]}
  - {kind: one-way, from: 300 ms, until: 3 s, sides: [replica 0, replica 1]}
  - {kind: flapping, from: 300 ms, until: 3 s, period: 400 ms, sides: [replica 0, replica 1]}
  - {kind: permanent, from: 1 s, sides: [replica 0, replica 1]}
crashes:
  - {node: replica 0, at: 500 ms, restart: 1 s}
  - {node: replica 0, at: 1500 ms, restart: 2 s}
  - {node: replica 0, at: 3 s}
  - {node: client 0, at: 700 ms, restart: 1200 ms}
pauses:
  - {node: replica 0, at: 500 ms, until: 1500 ms}
  - {node: replica 0, at: 2 s, until: never}
byzantine:
  - {nodes: $bad, behaviours: [{kind: twins, side: [replica 0]}]}
  - {nodes: $bad, behaviours: [equivocatePrePrepare]}
  - {nodes: $bad, behaviours: [silent]}
  - {nodes: client 1, behaviours: [doubleSubmit]}
  - {nodes: $bad, behaviours: [equivocateNewView]}
parameters:
  window: 8
  checkpoint: 4
  batch: 2
  retry: 200 ms
  resend: 250 ms
  resendLimit: 1 s
  requestTimeout: 200 ms
  viewTimeout: 300 ms
  timeoutLimit: 1200 ms
  # Much longer than the clock skews below, and much shorter than the run.
  summary: 4 s
  lag: 4
  subscribers: 1
liveness: {after: 4 s, within: 12 s}
duration: 30 s
limits: {events: 500k}
seeds: 1..100

draw:
  bad: {some: replicas, count: 1}

  links.default.delay:
    oneOf:
      - {uniform: [1 ms, 10 ms]}
      - 5 ms
      - {exponential: {mean: 10 ms}}
      - {lognormal: {median: 20 ms, sigma: 0.5}}
  links.default.loss: {chance: 50 %, between: [0 %, 20 %]}
  links.default.duplicate: {chance: 30 %, between: [0 %, 20 %]}
  links.default.reorder:
    {chance: 40 %, oneOf: [{chance: 20 %, by: 20 ms}, {chance: 10 %, by: 300 ms}]}
  links.default.corrupt: {chance: 30 %, between: [0 %, 5 %]}
  links.default.bandwidth: {chance: 10 %, oneOf: [1 Mbit/s, 10 Mbit/s]}
  links.default.fifo: {chance: 20 %, oneOf: ["true"]}

  stores.wal.delay: {between: [0 ms, 10 ms]}
  stores.ledger.delay: {oneOf: [1 ms, {uniform: [1 ms, 100 ms]}, 30 ms]}
  stores.wal.faults.0: {chance: 20 %}
  stores.wal.faults.0.nodes: {some: replicas, count: [1, 4]}
  stores.wal.faults.1: {chance: 20 %}
  stores.wal.faults.1.nodes: {some: replicas, count: [1, 4]}
  stores.wal.faults.2: {chance: 30 %}
  stores.wal.faults.3: {chance: 10 %}
  stores.wal.faults.4: {chance: 10 %}
  stores.wal.faults.5: {chance: 10 %}
  stores.wal.faults.6: {chance: 10 %}
  stores.ledger.faults.0: {chance: 20 %}
  stores.ledger.faults.0.nodes: {some: replicas, count: [1, 4]}
  stores.ledger.faults.1: {chance: 20 %}
  stores.ledger.faults.1.nodes: {some: replicas, count: [1, 4]}
  stores.ledger.faults.2: {chance: 30 %}
  stores.ledger.faults.3: {chance: 10 %}
  stores.ledger.faults.4: {chance: 10 %}
  stores.ledger.faults.5: {chance: 10 %}
  stores.ledger.faults.6: {chance: 10 %}

  clocks.one.nodes: {some: replicas, count: [1, 4]}
  clocks.one.skew: {chance: 40 %, between: ["-300 ms", 300 ms]}
  clocks.one.drift: {chance: 40 %, between: ["-5 %", 5 %]}
  clocks.other.nodes: {some: replicas, count: [1, 4]}
  clocks.other.skew: {chance: 20 %, between: ["-300 ms", 300 ms]}

  partitions.0: {chance: 30 %}
  partitions.0.sides: {split: all}
  partitions.0.from: {between: [0 ms, 1 s]}
  partitions.0.until: {between: [1100 ms, 4500 ms]}
  partitions.1: {chance: 30 %}
  partitions.1.sides: {split: all}
  partitions.1.from: {between: [0 ms, 1 s]}
  partitions.1.until: {between: [1100 ms, 4500 ms]}
  partitions.2: {chance: 20 %}
  partitions.2.sides: {split: replicas}
  partitions.2.period: {between: [100 ms, 1 s]}
  partitions.3: {chance: 25 %}
  partitions.3.sides: {split: all}
  partitions.3.from: {between: [0 ms, 4 s]}

  crashes.0: {chance: 40 %}
  crashes.0.node: {some: replicas, count: [1, 4]}
  crashes.0.at: {between: [10 ms, 1 s]}
  crashes.0.restart: {between: [1001 ms, 1400 ms]}
  crashes.1: {chance: 40 %}
  crashes.1.node: {some: replicas, count: [1, 2]}
  crashes.1.at: {between: [1401 ms, 2 s]}
  crashes.1.restart: {between: [2001 ms, 2900 ms]}
  crashes.2: {chance: 30 %}
  crashes.2.node: {some: replicas, count: [1, 2]}
  crashes.2.at: {between: [2901 ms, 6 s]}
  crashes.3: {chance: 15 %}
  crashes.3.node: {some: clients, count: [1, 2]}
  crashes.3.at: {between: [10 ms, 1 s]}
  crashes.3.restart: {between: [1001 ms, 3 s]}
  pauses.0: {chance: 30 %}
  pauses.0.node: {some: replicas, count: [1, 3]}
  pauses.0.at: {between: [0 ms, 1 s]}
  pauses.0.until: {between: [1001 ms, 3 s]}
  pauses.1: {chance: 15 %}
  pauses.1.node: {some: replicas, count: [1, 2]}
  pauses.1.at: {between: [0 ms, 6 s]}

  byzantine.0: {chance: 20 %}
  byzantine.0.behaviours.0.side: {some: all, count: [1, 4]}
  byzantine.1: {chance: 40 %}
  byzantine.1.behaviours:
    oneOf:
      - [equivocatePrePrepare]
      - [equivocatePrePrepare, doublePrepare, doubleCommit]
      - [{kind: equivocatePrePrepare, swap: 50 ms}, doublePrepare, doubleCommit, lieViewChange]
      - [wrongDigest]
      - [forgeReceipt]
      - [lieState]
      - [reorderBatch]
      - [lieViewChange]
      - [lieViewChange, doublePrepare, doubleCommit]
      - [staleCheckpoint]
      - [{kind: spamViewChange, every: 100 ms}]
      - [forgeNewView, equivocatePrePrepare, doubleCommit]
      - [claimPrepared]
      - [usurp]
  byzantine.1.from: {chance: 30 %, between: [0 ms, 3 s]}
  byzantine.2: {chance: 30 %}
  byzantine.2.behaviours:
    oneOf:
      - [silent]
      - [{kind: silent, to: clients}]
      - [{kind: silent, to: [replica 1, replica 2]}]
      - [{kind: delayTo, by: 300 ms}]
      - [{kind: delayTo, to: replica 1, by: 2 s}]
      - [replay]
      - [badSignature]
      - [{kind: badSignature, as: replicas}]
      - [amnesia]
      - [{kind: censor, of: client 0}]
  byzantine.2.from: {chance: 30 %, between: [0 ms, 3 s]}
  byzantine.3: {chance: 20 %}
  byzantine.4: {chance: 25 %}
  byzantine.4.behaviours:
    oneOf:
      - [equivocateNewView]
      - [equivocateNewView, doublePrepare, doubleCommit]
      - [{kind: equivocateNewView, swap: 100 ms}, doublePrepare, doubleCommit]
      - [forgeNewView, equivocatePrePrepare, doubleCommit]
      - [forgeNewView, equivocatePrePrepare, doublePrepare, doubleCommit]
      - [forgeNewView, {kind: equivocatePrePrepare, swap: 50 ms}, doubleCommit]
  byzantine.4.from: {chance: 30 %, between: [0 ms, 2 s]}

  gst: {chance: 15 %, between: [1 s, 4 s]}

  # So short that nothing is decided within it, until the timeout grows.
  parameters.requestTimeout: {chance: 20 %, between: [10 ms, 200 ms]}
  parameters.viewTimeout: {chance: 20 %, between: [20 ms, 300 ms]}
  # So late that a timeout that doubles without a limit has become far too long.
  liveness.after: {chance: 35 %, oneOf: [13 s, 14 s]}
  # Load that goes on long after GST, when all of the core have to vote again.
  clients.load: {chance: 10 %, oneOf: [{rate: 1/s, commands: 22, together: true}]}
  # So large that retries use HAVE and WANT.
  clients.payload: {chance: 20 %, oneOf: [300 B]}

canary:
  - {set: {mutant: frozenSequence}, seeds: 1..3, breaks: S1}
  - {set: {mutant: neverRetry}, seeds: 1..20, breaks: [L1, L1t]}

cases:
  - name: n4
  - name: n7
    set: {n: 7, f: 2, draw.bad.count: [1, 2]}

# One run may not exercise every property; over many seeds all must hold.
expect:
  S1: holds
  S2: holds
  S2f: holds
  S3: [holds, vacuous]
  S4: holds
  S5: [holds, vacuous]
  L1: holds
  L1t: [holds, vacuous]
  L2: holds
  L2c: [holds, vacuous]
  Agreement: holds
  Validity: holds
  Integrity: holds
  OutcomeUnique: holds
  ReceiptComplete: [holds, vacuous]
  QuorumIntersection: holds
  Durability: holds
  MonotoneFinality: holds
  ViewMonotone: [holds, vacuous]
  LagBound: [holds, vacuous]
  SummaryRate: [holds, vacuous]
  Participation: [holds, vacuous]
