# Every section of the schema once.
name: everything
about: Every section of the schema once; not meant to be run.
system: ledger
variant: {default: repaired, xavier: repaired}
n: 7
f: 2
quorum: 5
unsafe: false

let:
  replicaDelay: 25 ms
  clientDelay: {lognormal: {median: 30 ms, sigma: 0.35}}

parameters:
  window: 64
  checkpoint: 16
  retry: 400 ms
  sample: 1/200
  reads: 200/s
  page: 8 KiB
  anchors: false
  order: hash
  observers: 1
  watched: [replica 0]

clients:
  count: 2
  lanes: 4
  payload: 500 B
  load:
    model: closed
    outstanding: 4
    think: {exponential: {mean: 10 ms}}
    commands: 1k

links:
  default: {jitter: {normal: {mean: 1 ms, deviation: 0.5 ms}}, bandwidth: 20 Mbit/s}
  replicas-to-replicas: {from: replicas, to: replicas, delay: $replicaDelay, fifo: true}
  clients-to-replicas:
    from: clients
    to: replicas
    delay: $clientDelay
    loss: 0.5 %
    duplicate: 1 %
    reorder: {chance: 2 %, by: 5 ms}
    corrupt: 1/1000000
  slow-replica: {from: [replica 6], to: all, delay: {uniform: [50 ms, 60 ms]}}
  observers: {from: all, to: observers, delay: {pareto: {minimum: 1 ms, alpha: 2.5}}}
  measured: {from: clients, to: observers, delay: {empirical: [1 ms, 2 ms, 9 ms]}}

stores:
  wal: {delay: 2 ms}
  ledger:
    delay: 100 ms
    faults:
      - {kind: ackBeforeDurable, nodes: replica 1, from: 1 s, until: 2 s, chance: 50 %}
      - {kind: delay, by: 500 ms}

clocks:
  ahead: {nodes: replica 0, skew: 500 ms, drift: 50 ppm}
  behind: {nodes: [replica 1], skew: -500 ms}

costs: {sign: 64 us, verify: 128 us}
cores: 2

partitions:
  - {kind: symmetric, from: 10 s, until: 20 s, sides: [replicas 0..3, replicas 4..6]}
  - {kind: one-way, from: 10 s, until: 20 s, sides: [replica 0, replica 1]}
  - {kind: flapping, period: 2 s, sides: [replica 2, replica 3]}
  - {kind: flapping, period: {closed: 1 s, open: 3 s}, sides: [replica 2, replica 4]}
  - {kind: permanent, sides: [replica 5, clients]}

crashes:
  - {node: replica 2, at: 5 s, restart: 6 s}
  - {node: replicas 3..4, at: 5 s}
pauses:
  - {node: replica 5, at: 1 s, until: 2 s}
byzantine:
  - {nodes: replica 6, behaviours: [silent], from: 30 s, until: 40 s}
  - nodes: [replica 1]
    behaviours:
      - {kind: twins, side: replicas 0..2}
gst: 5 s
duration: 1 h
limits: {events: 50M, memory: 2 GiB, virtualTime: 2 h}
seeds: 1..200
crypto: ideal
settle: 8
properties: [S1, Agreement, L1]
mutant: rawBatchTime
liveness: {core: replicas 0..4, after: 60 s, within: 10 s}
draw:
  links.default.loss: {chance: 50 %, between: [0 %, 5 %]}
  replicaDelay: {oneOf: [1 ms, 25 ms]}

schedule:
  - client: client 0
  - client: {node: client 1}
  - deliver: {type: REQUEST, from: client 0, to: replica 0}
  - stored: {node: replica 0, store: wal}
  - timer: {node: replica 1, name: requestOverdue}
    at: 1 s
  - crash: replica 2
  - restart: replica 2
  - then: run

check:
  with: {n: 4, f: 1}
  network: set
  clock: {step: 10 ms, until: 120 ms}
  commands: 2
  timers: 2
  budgets: {drop: 1, duplicate: 1, crash: 1, restart: 1, store: 1}
  byzantine: {nodes: [3], closure: {perTypeViewSlot: 1, types: [PREPARE, COMMIT]}}
  heals: true
  symmetry: [clients]
  limits: {states: 50M, memory: 4 GiB}
  expect: {Agreement: holds, distinct: at least 1k}

cases:
  - name: small
    set: {n: 4, f: 1, quorum: 3, crashes: [], byzantine: [], partitions: [],
          links.slow-replica.from: replica 3, liveness.core: replicas 0..2, pauses: []}
    expect: {visible.p50: 100 ms}
  - name: large

sweep:
  replicaDelay: [1 ms, 13.3 ms]
  clients.load.outstanding: [1, 200]

expect:
  Agreement: holds
  S1: {verdict: violated, steps: at most 4}
  L1: [holds, presumably-holds]
  visible.p50: 160.064 ms + 3 * $replicaDelay
  visible.p99: {value: 241 ms, tolerance: 2 ms}
  final.max: 300 ms +- 10 ms
  completed: at least 10
  throughput: above 100/s
  messages.bytes: below 1 MiB
  slots: ">= 2 * n"
