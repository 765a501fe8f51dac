name: noc-soak
about: >-
  A thousand commands a second under continuous faults (for an hour with --set duration=1h). There are one or two
  Byzantine replicas, crashes and restarts, short partitions, slow and failing stores, and inexact clocks. The network
  loses, duplicates, delays and corrupts messages. Every property holds and every command completes. The memory of
  replicas, stores and the monitors' windows does not grow with the run.
system: nocturne
n: 4
f: 1
# Byzantine nodes still sign only with their own keys. Real signatures only add cost, which no property depends on;
# the shape of a run is the same in every mode.
crypto: ideal

clients:
  count: 20
  lanes: 16
  payload: 32 B
  # The load stops before the end, so that open requests can finish. All together make 1,000 commands a second.
  load: {pattern: poisson, rate: 50/s, rest: 3 s}
links:
  default:
    delay: {lognormal: {median: 3 ms, sigma: 0.5}}
    loss: 0.3 %
    duplicate: 0.3 %
    reorder: {chance: 0.5 %, by: 20 ms}
    corrupt: 100 ppm
stores:
  wal:
    delay: 1 ms
    faults:
      - {kind: delay, chance: 0.1 %, by: 20 ms}
      - {kind: unavailable, chance: 100 ppm}
      - {kind: torn, chance: 50 %}
  ledger:
    delay: 5 ms
    faults:
      - {kind: delay, chance: 0.5 %, by: 50 ms}
      - {kind: unavailable, chance: 100 ppm}
      - {kind: torn, chance: 50 %}
clocks:
  ahead: {nodes: replica 0, skew: 100 ms, drift: 20 ppm}
  behind: {nodes: replica 1, skew: "-100 ms", drift: "-20 ppm"}
# One correct replica is down at a time, for less than a second, besides the Byzantine nodes.
crashes:
  - {node: replica 0, at: 1 s, restart: 1500 ms, every: 30 s}
  - {node: replica 1, at: 11 s, restart: 11300 ms, every: 30 s}
  - {node: replica 2, at: 21 s, restart: 21800 ms, every: 30 s}
partitions:
  - {kind: flapping, from: 2 s, period: {closed: 300 ms, open: 19700 ms}, sides: [replica 0, replicas 1..3]}
  - {kind: flapping, from: 12 s, period: {closed: 200 ms, open: 29800 ms}, sides: [replica 1, replica 2]}
byzantine:
  - nodes: replica 3
    behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit, lieState, staleCheckpoint]
parameters:
  # Eight slots at a time, each with many commands.
  window: 8
  checkpoint: 4
  # About 64 slots are kept, and up to 64 more until the next snapshot is durable.
  retention: 16
  retry: 500 ms
  resend: 50 ms
  resendLimit: 1 s
  requestTimeout: 400 ms
  viewTimeout: 400 ms
  timeoutLimit: 2 s
  subscribers: 1
duration: 6 s
# The later crashes and partitions, and a Byzantine primary, come only in a longer run.
requireCoverage: false
limits: {events: 1000M, memory: 1 GiB}

cases:
  - name: n4
  - name: n7
    set:
      n: 7
      f: 2
      byzantine:
        - nodes: replica 5
          behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit, lieState, staleCheckpoint]
        - {nodes: replica 6, behaviours: [forgeReceipt, lieViewChange, {kind: delayTo, by: 20 ms}]}

expect:
  S1: holds
  S2: holds
  S2f: holds
  S3: holds
  S4: holds
  L1: holds
  L2: holds
  L2c: holds
  Agreement: holds
  Validity: holds
  Integrity: holds
  OutcomeUnique: holds
  ReceiptComplete: [holds, vacuous]
  QuorumIntersection: holds
  Durability: holds
  MonotoneFinality: holds
  censored: 0
  rejected: 0
  visible.p50: at most 200 ms
  memory.peak: at most 64 MiB
