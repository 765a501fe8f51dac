name: rta-all-faults
about: >-
  Every kind of fault at once, against every property. The seed decides which faults a run has, where and how strong. One of four
  routers, one of two relays, two workers and a client may be Byzantine. The network stabilises after three seconds. A worker then
  crashes for good, and every task must end.
system: compute-market
n: 4
crypto: ideal
let: {bad: router 0}
assumes: {others: {workers: {byzantine: 3, dead: 1}}}

parameters:
  workers: 7
  relays: 2
  capacity: 2
  service: 300 ms
  lowestCost: 100k
  highestCost: 200k
  lowestLimit: 500k
  highestLimit: 800k
  funds: 5M
  penalty: 5M
  audit: 30 %
  heartbeat: 400 ms
  lease: 2 s
  attempts: 3
  retry: 500 ms
  attestEvery: 2 s
  proofDeadline: 1500 ms
  tunnelStart: 300 ms
  # The market can be overloaded here. It refuses a task that has waited for 2 s, at the latest in the next auction, 1 s later.
  maxWait: 2 s
  # R4 allows those 3 s, and 6 s for a view change or two and the next attestation. rta-failover-820 has a tight bound.
  flight: 9 s
  # R5 allows three attempts, each with 3 s of waiting, a lease of 2 s and an audit of 2 s; and the same 6 s.
  deadline: 27 s
  window: 32
  checkpoint: 8
  resend: 250 ms
  resendLimit: 1 s
  requestTimeout: 300 ms
  viewTimeout: 400 ms
  timeoutLimit: 1200 ms
# Each task is sent by 6 s, so its deadline is within the run.
clients: {count: 3, lanes: 9, load: {rate: 1.5/s, commands: 9}}
links:
  default: {delay: {uniform: [1 ms, 10 ms]}}
stores:
  wal:
    delay: 2 ms
    faults:
      - {kind: unavailable, nodes: router 0, from: 100 ms, until: 2 s, chance: 20 %}
      - {kind: torn, chance: 50 %}
      - {kind: rollback, nodes: $bad, by: 200 ms}
  ledger:
    delay: 5 ms
    faults:
      - {kind: delay, nodes: router 0, from: 100 ms, until: 2 s, chance: 20 %, by: 100 ms}
      - {kind: torn, chance: 50 %}
      - {kind: bitRot, nodes: $bad, chance: 5 %}
clocks:
  one: {nodes: router 0, skew: 0 ms, drift: 0 ppm}
partitions:
  - {from: 200 ms, until: 3 s, sides: [router 0, router 1]}
  - {kind: one-way, from: 300 ms, until: 3 s, sides: [router 0, router 1]}
  - {kind: flapping, from: 300 ms, until: 3 s, period: 400 ms, sides: [router 0, router 1]}
crashes:
  - {node: router 0, at: 500 ms, restart: 1500 ms}
  - {node: workers 2..3, at: 700 ms, restart: 2500 ms}
  - {node: relay 1, at: 1 s, restart: 2 s}
  - {node: worker 2, at: 4700 ms}
pauses:
  - {node: router 0, at: 1600 ms, until: 2500 ms}
  - {node: worker 3, at: 600 ms, until: 2800 ms}
  - {node: client 0, at: 1 s, until: 2 s}
byzantine:
  - {nodes: $bad, behaviours: [equivocatePrePrepare]}
  - {nodes: $bad, behaviours: [forgeNotices]}
  - {nodes: $bad, behaviours: [{kind: twins, side: [router 0]}]}
  - {nodes: relay 0, behaviours: [interceptHandshake]}
  - {nodes: worker 0, behaviours: [forgeResults]}
  - {nodes: worker 1, behaviours: [hoardLeases]}
  - {nodes: client 2, behaviours: [equivocateInput]}
gst: 3 s
delta: 50 ms
duration: 34 s
seeds: 1..20
# R5 allows a justified refusal. This bound shows that on average most of the 18 tasks are really served.
expect: {completed.mean: at least 9}

draw:
  bad: {some: routers, count: 1}
  parameters.market: {oneOf: [posted, call]}
  parameters.audit: {oneOf: [10 %, 30 %, 100 %]}
  parameters.rotation: {chance: 30 %, oneOf: [3300 ms, 7 s]}
  parameters.retention: {chance: 30 %, oneOf: [1]}

  links.default.delay:
    oneOf: [{uniform: [1 ms, 10 ms]}, 5 ms, {exponential: {mean: 10 ms}}, {lognormal: {median: 20 ms, sigma: 0.5}}]
  links.default.loss: {chance: 50 %, between: [0 %, 20 %]}
  links.default.duplicate: {chance: 30 %, between: [0 %, 20 %]}
  links.default.reorder: {chance: 40 %, oneOf: [{chance: 20 %, by: 20 ms}, {chance: 10 %, by: 300 ms}]}
  links.default.corrupt: {chance: 30 %, between: [0 %, 5 %]}

  stores.wal.faults.0: {chance: 20 %}
  stores.wal.faults.0.nodes: {some: routers, count: [1, 4]}
  stores.wal.faults.1: {chance: 30 %}
  stores.wal.faults.2: {chance: 10 %}
  stores.ledger.faults.0: {chance: 20 %}
  stores.ledger.faults.0.nodes: {some: routers, count: [1, 4]}
  stores.ledger.faults.1: {chance: 30 %}
  stores.ledger.faults.2: {chance: 10 %}
  clocks.one: {chance: 40 %}
  clocks.one.nodes: {some: all, count: [1, 6]}
  clocks.one.skew: {oneOf: [-300 ms, 50 ms, 300 ms]}
  clocks.one.drift: {oneOf: [0 ppm, 500 ppm]}

  partitions.0: {chance: 30 %}
  partitions.0.sides: {split: all}
  partitions.1: {chance: 20 %}
  partitions.1.sides: {split: all}
  partitions.2: {chance: 20 %}
  partitions.2.sides: {split: all}
  crashes.0: {chance: 40 %}
  crashes.0.node: {some: routers, count: [1, 4]}
  crashes.1: {chance: 40 %}
  crashes.2: {chance: 30 %}
  crashes.3.at: {between: [4 s, 6 s]}
  pauses.0: {chance: 30 %}
  pauses.0.node: {some: routers, count: [1, 2]}
  pauses.1: {chance: 40 %}
  pauses.2: {chance: 20 %}

  byzantine.0: {chance: 80 %}
  byzantine.0.behaviours:
    oneOf:
      - [equivocatePrePrepare, doublePrepare, doubleCommit]
      - [wrongDigest]
      - [lieState, lieViewChange, staleCheckpoint]
      - [spamViewChange]
      - [equivocateNewView, claimPrepared]
      - [forgeNewView, usurp]
      - [silent]
      - [replay]
      - [amnesia]
      - [{kind: delayTo, by: 100 ms}]
      - [{kind: badSignature, as: routers}]
      - [{kind: censor, of: [client 0, worker 3]}]
  byzantine.1: {chance: 60 %}
  byzantine.2: {chance: 15 %}
  byzantine.2.behaviours.0.side: {some: all, count: [4, 10]}
  byzantine.3.behaviours:
    oneOf: [[interceptHandshake], [impersonateWorkers], [silent], [replay], [badSignature], [{kind: delayTo, by: 900 ms}]]
  byzantine.4.behaviours: {oneOf: [[forgeResults], [forgeResults, claimAllEpochs], [{kind: badSignature, as: workers 2..3}]]}
  byzantine.5.behaviours: {oneOf: [[hoardLeases], [forgeResults], [claimAllEpochs, forgeLeases], [{kind: proxyProofs, by: 2 s}], [replay]]}
  # A flood of both tunnels is beyond the fault bound. It is in rta-security.
  byzantine.6.behaviours: {oneOf: [[equivocateInput], [overspend], [replay], [badSignature]]}

canary:
  - {set: {variant: published}, seeds: 1..10, breaks: [R2, R3, R7, R11]}
  - {set: {mutant: forgetsExpiredTask}, seeds: 1..10, breaks: R5}
