name: mtr-all-faults
about: >-
  Every kind of fault at once, against every property. The seed decides which faults a run has, when, where and how
  strong. Exactly f nodes are Byzantine. All others may crash, pause, be partitioned, change their tunnel and lose
  messages. After four seconds the correct nodes stabilise, and every intent of theirs must become stable at all of them.
system: flatnet
n: 6
f: 1
crypto: ideal

let:
  # The Byzantine nodes.
  bad: node 0

# The correct nodes of these graphs stay connected without any f nodes.
topology: full
links:
  default: {delay: {uniform: [1 ms, 10 ms]}}
stores:
  wal:
    faults:
      - {kind: unavailable, nodes: node 0, from: 100 ms, until: 2 s, chance: 20 %}
      - {kind: torn, chance: 50 %}
      - {kind: rollback, nodes: $bad, by: 200 ms}
  ledger:
    delay: 10 ms
    faults:
      - {kind: unavailable, nodes: node 0, from: 100 ms, until: 2 s, chance: 20 %}
      - {kind: torn, chance: 50 %}
  log:
    faults:
      - {kind: delay, nodes: node 0, from: 100 ms, until: 2 s, chance: 20 %, by: 100 ms}
      - {kind: unavailable, nodes: node 0, until: 2 s, chance: 30 %}
      - {kind: torn, chance: 50 %}
      - {kind: ackBeforeDurable, nodes: $bad, chance: 20 %, by: 50 ms}
      - {kind: truncateTail, nodes: $bad, by: 50 ms}
      - {kind: rollback, nodes: $bad, by: 500 ms}
      - {kind: bitRot, nodes: $bad, chance: 5 %}
clocks:
  one: {nodes: node 0, skew: 0 ms, drift: 0 ppm}
  other: {nodes: node 0, skew: 0 ms, drift: 0 ppm, from: 1 s}
partitions:
  - {from: 200 ms, until: 3 s, sides: [node 0, node 1]}
  - {kind: one-way, from: 300 ms, until: 3 s, sides: [node 0, node 1]}
  - {kind: flapping, from: 300 ms, until: 3 s, period: 400 ms, sides: [node 0, node 1]}
crashes:
  - {node: node 0, at: 500 ms, restart: 1 s}
  - {node: node 0, at: 1500 ms, restart: 2 s}
  - {node: node 0, at: 3 s}
pauses:
  - {node: node 0, at: 500 ms, until: 1500 ms}
byzantine:
  - {nodes: $bad, behaviours: [backdate]}
  - {nodes: $bad, behaviours: [forgeIntent]}
  - {nodes: $bad, behaviours: [{kind: twins, side: [node 0]}]}
  - {nodes: $bad, behaviours: [silent]}
  - {nodes: $bad, behaviours: [badCut]}
parameters:
  intents: 6
  every: 400 ms
  cut: 50 ms
  summary: 500 ms
  audit: 1 s
  tunnelled: nodes 4..5
  tunnelSetup: 100 ms
  tunnelLifetime: 3 s
  window: 8
  checkpoint: 4
  resend: 250 ms
  resendLimit: 1 s
  requestTimeout: 300 ms
  viewTimeout: 300 ms
  timeoutLimit: 2 s
liveness: {core: nodes, after: 4 s, within: 12 s}
duration: 20 s
limits: {events: 1M}
seeds: 1..100

draw:
  bad: {some: nodes 0..3, count: 1}
  topology: {oneOf: [full, {kind: ring, degree: 4}, ring]}

  links.default.delay:
    oneOf:
      - {uniform: [1 ms, 10 ms]}
      - 5 ms
      - {exponential: {mean: 10 ms}}
      - {lognormal: {median: 20 ms, sigma: 0.5}}
  links.default.loss: {chance: 50 %, between: [0 %, 20 %]}
  links.default.duplicate: {chance: 30 %, between: [0 %, 20 %]}
  links.default.reorder: {chance: 40 %, oneOf: [{chance: 20 %, by: 20 ms}, {chance: 10 %, by: 600 ms}]}
  links.default.corrupt: {chance: 30 %, between: [0 %, 5 %]}
  links.default.bandwidth: {chance: 10 %, oneOf: [1 Mbit/s, 10 Mbit/s]}

  stores.log.delay: {oneOf: [0 ms, 2 ms, {uniform: [1 ms, 100 ms]}]}
  stores.wal.faults.0: {chance: 20 %}
  stores.wal.faults.0.nodes: {some: nodes, count: [1, 4]}
  stores.wal.faults.1: {chance: 30 %}
  stores.wal.faults.2: {chance: 10 %}
  stores.ledger.faults.0: {chance: 20 %}
  stores.ledger.faults.0.nodes: {some: nodes, count: [1, 4]}
  stores.ledger.faults.1: {chance: 30 %}
  stores.log.faults.0: {chance: 20 %}
  stores.log.faults.0.nodes: {some: nodes, count: [1, 6]}
  stores.log.faults.1: {chance: 30 %}
  stores.log.faults.1.nodes: {some: nodes, count: [1, 6]}
  stores.log.faults.2: {chance: 30 %}
  stores.log.faults.3: {chance: 10 %}
  stores.log.faults.4: {chance: 10 %}
  stores.log.faults.5: {chance: 10 %}
  stores.log.faults.6: {chance: 10 %}

  # Further off than `future` allows.
  clocks.one.nodes: {some: nodes, count: [1, 4]}
  clocks.one.skew: {chance: 40 %, between: ["-800 ms", 800 ms]}
  clocks.one.drift: {chance: 40 %, between: ["-5 %", 5 %]}
  clocks.other.nodes: {some: nodes, count: [1, 4]}
  clocks.other.skew: {chance: 20 %, between: ["-800 ms", 800 ms]}

  partitions.0: {chance: 40 %}
  partitions.0.sides: {split: all}
  partitions.0.from: {between: [0 ms, 1 s]}
  partitions.0.until: {between: [1100 ms, 3900 ms]}
  partitions.1: {chance: 30 %}
  partitions.1.sides: {split: all}
  partitions.1.from: {between: [0 ms, 1 s]}
  partitions.1.until: {between: [1100 ms, 3900 ms]}
  partitions.2: {chance: 20 %}
  partitions.2.sides: {split: all}
  partitions.2.period: {between: [100 ms, 1 s]}

  crashes.0: {chance: 40 %}
  crashes.0.node: {some: nodes, count: [1, 6]}
  crashes.0.at: {between: [10 ms, 1 s]}
  crashes.0.restart: {between: [1001 ms, 1400 ms]}
  crashes.1: {chance: 40 %}
  crashes.1.node: {some: nodes, count: [1, 3]}
  crashes.1.at: {between: [1401 ms, 2 s]}
  crashes.1.restart: {between: [2001 ms, 2900 ms]}
  # Until the liveness phase; a Byzantine node stays down.
  crashes.2: {chance: 30 %}
  crashes.2.node: {some: nodes, count: [1, 6]}
  crashes.2.at: {between: [2901 ms, 3900 ms]}
  pauses.0: {chance: 30 %}
  pauses.0.node: {some: nodes, count: [1, 3]}
  pauses.0.at: {between: [0 ms, 1 s]}
  pauses.0.until: {between: [1001 ms, 3 s]}

  byzantine.0.behaviours:
    oneOf:
      - [backdate]
      - [{kind: futureDate, by: 450 ms}]
      - [{kind: futureDate, by: 2 s}]
      - [zeroTime]
      - [equivocateIntent]
      - [breakChain]
  byzantine.0.from: {chance: 30 %, between: [0 ms, 2 s]}
  byzantine.1: {chance: 60 %}
  byzantine.1.behaviours:
    oneOf: [[forgeIntent], [forgeProof], [forgeCut], [withhold], [falseSummary], [withhold, falseSummary, forgeCut]]
  byzantine.2: {chance: 20 %}
  byzantine.2.behaviours.0.side: {some: all, count: [1, 4]}
  byzantine.3: {chance: 30 %}
  byzantine.3.behaviours:
    oneOf:
      - [silent]
      - [{kind: silent, to: [node 1, node 2]}]
      - [{kind: delayTo, by: 300 ms}]
      - [replay]
      - [badSignature]
      - [{kind: badSignature, as: nodes 0..3}]
      - [amnesia]
      - [{kind: censor, of: node 4}]
  byzantine.3.from: {chance: 30 %, between: [0 ms, 3 s]}
  byzantine.4: {chance: 60 %}
  byzantine.4.from: {chance: 30 %, between: [0 ms, 2 s]}
  byzantine.4.behaviours:
    oneOf:
      - [badCut]
      - [oddCut]
      - [oddCut, doublePrepare, doubleCommit]
      - [badCut, doublePrepare, doubleCommit]
      - [equivocatePrePrepare, doublePrepare, doubleCommit]
      - [{kind: equivocatePrePrepare, swap: 50 ms}, doubleCommit, lieViewChange]
      - [wrongDigest]
      - [lieState]
      - [reorderBatch]
      - [staleCheckpoint]
      - [{kind: spamViewChange, every: 200 ms}]
      - [forgeNewView, equivocatePrePrepare, doubleCommit]
      - [equivocateNewView, doublePrepare, doubleCommit]
      - [claimPrepared]
      - [usurp]

  parameters.together: {chance: 30 %, oneOf: ["true"]}
  parameters.payload: {chance: 20 %, oneOf: [300 B]}
  parameters.tunnelLifetime: {oneOf: [0 ms, 3 s]}

canary:
  - {set: {variant: {propagation: published}}, seeds: 1..3, breaks: M5}
  - {set: {mutant: neverPulls}, seeds: 1..20, breaks: M4t}

cases:
  - name: n6
  - name: n9
    set:
      n: 9
      f: 2
      parameters.tunnelled: nodes 7..8
      draw.bad: {some: nodes 0..6, count: 2}
      draw.topology.oneOf: [full, {kind: ring, degree: 4}]
  # The Byzantine node is outside the committee.
  - name: follower
    set:
      draw.bad.some: nodes 4..5
      byzantine.4: off
  # All nine flaws under the same faults. There is no committee to attack.
  - name: published
    set:
      variant: published
      byzantine.4: off
      parameters: {intents: 6, every: 400 ms, summary: 500 ms, audit: 1 s}
      canary: []
      properties: [M4, M4t, M7, M10, M12]
      expect: {M4: presumably-violated, M4t: violated, M7: violated, M10: violated, M12: violated, Spec:MtorOrder: violated}

# One run may not exercise every property; over many seeds all must hold.
expect:
  M1: holds
  M2: holds
  M3: holds
  M4: holds
  M4t: [holds, vacuous]
  M5: holds
  M6: holds
  M7: holds
  M8: [holds, vacuous]
  M9: holds
  M10: holds
  M12: holds
  NoFalseConviction: [holds, vacuous]
  StateAgreement: holds
  ChainOrder: holds
  Quarantine: [holds, vacuous]
  NoStall: holds
