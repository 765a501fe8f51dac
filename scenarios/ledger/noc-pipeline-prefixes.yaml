name: noc-pipeline-prefixes
about: >-
  The view change, from each stage that a slot can have reached in the first view. A script leads to that stage, and the
  backups time out. The search then covers more than 'noc-pipeline-large' can from the start: a stronger adversary, or
  all five operators. Each case takes up to a few minutes.
system: nocturne
n: 4
f: 1
clients: {count: 1, payload: 0 B, load: {model: closed, commands: 1}}
links:
  default: {delay: 5 ms}
duration: 5 s
parameters: {window: 2, checkpoint: 2}
check:
  commands: 0
  views: 2
  timers: 0
  clock: frozen
  reduce: sets
  undelivered: [ANCHOR, OUTCOME, SLOTS]
  byzantine:
    nodes: replica 0
    closure: {types: [PREPREPARE, PREPARE, COMMIT, VIEWCHANGE, NEWVIEW], slots: 1, values: 2, relay: false}
  with: {properties: [Agreement]}
  expect: {Agreement: holds}

let:
  operators: {domains: 2, sessions: 2, coherence: true, subscribers: 1, observers: 1, window: 2, checkpoint: 2}
  safety: [Agreement, Validity, Integrity, OutcomeUnique, Durability, MonotoneFinality, S1, S2, S2f, S3, S4, I2, ObservedDurable]

  # In each prefix the client asks all replicas, and the backups get one proposal. The COMMITs and VIEWCHANGEs stay in flight.
  nonePrepared:
    - timer: {node: client 0, name: retry}
    - run: {types: [REQUEST]}
    - forge: {types: [PREPREPARE], to: replicas 1..3}
    - run: {types: [REQUEST]}
    - lose: {types: [PREPARE]}
    - timer: {node: replica 1, name: request}
    - timer: {node: replica 2, name: request}
    - timer: {node: replica 3, name: request}
    - run: {types: [REQUEST]}
  onePrepared:
    - timer: {node: client 0, name: retry}
    - run: {types: [REQUEST]}
    - forge: {types: [PREPREPARE], to: replicas 1..3}
    - run: {types: [REQUEST]}
    - run: {types: [PREPARE], to: replica 3}
    - lose: {types: [PREPARE]}
    - timer: {node: replica 1, name: request}
    - timer: {node: replica 2, name: request}
    - timer: {node: replica 3, name: request}
    - run: {types: [REQUEST]}
  twoPrepared:
    - timer: {node: client 0, name: retry}
    - run: {types: [REQUEST]}
    - forge: {types: [PREPREPARE], to: replicas 1..3}
    - run: {types: [REQUEST]}
    - run: {types: [PREPARE], to: replicas 2..3}
    - lose: {types: [PREPARE]}
    - timer: {node: replica 1, name: request}
    - timer: {node: replica 2, name: request}
    - timer: {node: replica 3, name: request}
    - run: {types: [REQUEST]}
  threePrepared:
    - timer: {node: client 0, name: retry}
    - run: {types: [REQUEST]}
    - forge: {types: [PREPREPARE], to: replicas 1..3}
    - run: {types: [REQUEST]}
    - run: {types: [PREPARE], to: replicas 1..3}
    - timer: {node: replica 1, name: request}
    - timer: {node: replica 2, name: request}
    - timer: {node: replica 3, name: request}
    - run: {types: [REQUEST]}
  oneCommitted:
    - timer: {node: client 0, name: retry}
    - run: {types: [REQUEST]}
    - forge: {types: [PREPREPARE], to: replicas 1..3}
    - run: {types: [REQUEST]}
    - run: {types: [PREPARE], to: replicas 2..3}
    - run: {types: [COMMIT], to: replica 3}
    - forge: {types: [COMMIT], to: replica 3}
    - run: {to: replica 3, until: "height(replica: 3, slot: 1)"}
    - lose: {types: [PREPARE]}
    - timer: {node: replica 1, name: request}
    - timer: {node: replica 2, name: request}
    - run: {types: [REQUEST]}
  correctPrimary:
    - timer: {node: client 0, name: retry}
    - run: {types: [REQUEST]}
    - run: {types: [PREPREPARE]}
    - run: {types: [PREPARE], to: replicas 2..3}
    - lose: {types: [PREPARE]}
    - timer: {node: replica 2, name: request}
    - timer: {node: replica 3, name: request}
    - run: {types: [REQUEST]}

cases:
  # The ordering. Any forgery can come at any moment, and writes take any time.
  - name: none-prepared
    set: {check.prefix: $nonePrepared}
  - name: one-prepared
    set: {check.prefix: $onePrepared}
  - name: two-prepared
    set: {check.prefix: $twoPrepared}
  - name: three-prepared
    set: {check.prefix: $threePrepared}
  - name: one-committed
    set: {check.prefix: $oneCommitted}
  - name: second-primary
    set: {check.prefix: $correctPrimary, check.byzantine.nodes: replica 1}

  # All five operators, up to the client and the observer.
  - name: none-prepared-operators
    set:
      parameters: $operators
      check.prefix: $nonePrepared
      check.with: {properties: $safety}
      check.undelivered: [SLOTS]
      check.slowWrites: false
      check.byzantine.closure.early: false
  - name: one-prepared-operators
    set:
      parameters: $operators
      check.prefix: $onePrepared
      check.with: {properties: $safety}
      check.undelivered: [SLOTS]
      check.slowWrites: false
      check.byzantine.closure.early: false
  - name: two-prepared-operators
    set:
      parameters: $operators
      check.prefix: $twoPrepared
      check.with: {properties: $safety}
      check.undelivered: [SLOTS]
      check.slowWrites: false
      check.byzantine.closure.early: false
  - name: three-prepared-operators
    set:
      parameters: $operators
      check.prefix: $threePrepared
      check.with: {properties: $safety}
      check.undelivered: [SLOTS]
      check.slowWrites: false
      check.byzantine.closure.early: false
  - name: one-committed-operators
    set:
      parameters: $operators
      check.prefix: $oneCommitted
      check.with: {properties: $safety}
      check.undelivered: [SLOTS]
      check.slowWrites: false
      check.byzantine.closure.early: false
  - name: second-primary-operators
    set:
      parameters: $operators
      check.prefix: $correctPrimary
      check.with: {properties: $safety}
      check.undelivered: [SLOTS]
      check.slowWrites: false
      check.byzantine.closure.early: false
      check.byzantine.nodes: replica 1

expect:
  Agreement: holds
