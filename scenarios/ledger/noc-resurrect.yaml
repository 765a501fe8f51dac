name: noc-resurrect
about: >-
  A fork beyond the fault bound, and the recovery. After five seconds, two of four replicas send each correct replica a
  different history. The correct replicas compare their certificates and halt. The proof names both culprits. The
  governors cut the ledger at the conflict and remove the culprits. The others continue in a new epoch. Commands that
  were cut get receipts.
  The paper answers a halt with the genesis state. That erases all final events, and does not remove the cause.
system: nocturne
n: 4
f: 1
unsafe: true

clients:
  count: 2
  lanes: 4
  load: {rate: 4/s, commands: 100, together: true}
links:
  default: {delay: {uniform: [2 ms, 10 ms]}}
stores:
  ledger: {delay: 20 ms}
parameters: {governors: 3, threshold: 2, review: 3 s, modes: true, tick: 500 ms}
let:
  fork: {nodes: replicas 0..1, from: 5 s, behaviours: [equivocatePrePrepare, doublePrepare, doubleCommit]}
  afterHalt:
    StaysHalted: "forall r: G (halted(replica: r) -> G !(writing(replica: r) | entered(replica: r, mode: 2)))"
    BackToGenesis: "forall r: G (halted(replica: r) -> F[<=1ms] resumed(replica: r, events: 0))"
  waits:
    StaysHalted: "forall r: G (mode(replica: r, mode: 3) -> G !served(replica: r))"
byzantine: [$fork]
duration: 40 s
seeds: 1..10

# The fork violates every property that assumes at most f faults. These hold beyond that bound.
properties: [Agreement, L1, Validity, NoFalseHalt, HaltSpreads, Accountable, I4, EpochUnique, ModeAuthority, ModeReturn,
  CutReceipts, HaltEnds, KeepsHistory]
formulas:
  # The cut keeps the slots of the first five seconds, and starts from their stable checkpoint.
  KeepsHistory: "forall c: G (resumed(cut: c) -> c >= 20)"

cases:
  # The counters are sums over the two correct replicas.
  - name: fork
    expect: {counters.resurrections: 2, counters.replicas-removed: 4, counters.slots-cut: at least 1}
  - name: lossy
    set: {links.default.loss: 10 %, duration: 150 s}
  - name: crashes
    set:
      crashes:
        - {node: replica 2, at: 6 s, restart: 7 s}
        - {node: governor 0, at: 7 s, restart: 9 s}
        - {node: governor 1, at: 1 s}
        - {node: replica 3, at: 20 s, restart: 21 s}
      duration: 60 s
  # A governor sends one replica a RESUME of its own. One signature is one too few.
  - name: rival-governor
    set: {byzantine: [$fork, {nodes: governor 2, behaviours: [forgeResume]}]}

  - name: published-nothing-to-lose
    set:
      variant: published
      clients: {count: 2, load: {rate: 2/s, commands: 10}}
      duration: 8 s
      formulas: off
      expect: {}
      parameters: {resurrect: 1 s}
      byzantine: [{nodes: replica 3, behaviours: [falseHalt, {kind: silent, to: clients}]}]
      properties: [I4, Durability]
    expect: {I4: holds, Durability: holds, completed: 20}

  # The sessions begin again at 1, so their numbers are used twice.
  - name: published-final-events-lost
    set:
      variant: published
      clients: {count: 2, load: {rate: 2/s, commands: 10}}
      duration: 8 s
      formulas: off
      expect: {}
      parameters: {resurrect: 1 s}
      byzantine: [{nodes: replica 3, behaviours: [falseHalt, {kind: silent, to: clients}], from: 2 s}]
      properties: [I4, Durability, S1]
    expect: {I4: violated, Durability: violated, S1: violated}

  - name: published-halts-again
    set:
      variant: published
      clients: {count: 2, load: {rate: 2/s, commands: 10}}
      duration: 8 s
      expect: {}
      parameters: {resurrect: 1 s}
      byzantine: [{nodes: client 1, behaviours: [doubleSubmit]}]
      formulas: {NoSecondHalt: "G (resumed(replica: 0) -> G !halted(replica: 0))"}
      properties: [NoSecondHalt]
    expect: {NoSecondHalt: violated}

  # After a violation, section 5.2 waits for a person, and I4 returns to genesis at once. A gateway can obey only one.
  # The first run outlasts the 10 s after which the breaker would choose SYNC_FV.
  - name: published-waits
    set:
      variant: published
      clients: {count: 2, load: {rate: 2/s, commands: 10}}
      duration: 15 s
      formulas: $afterHalt
      expect: {}
      parameters: {modes: true}
      byzantine: [{nodes: replica 3, behaviours: [falseHalt, {kind: silent, to: clients}], from: 2 s}]
      properties: [StaysHalted, BackToGenesis]
    expect: {StaysHalted: holds, BackToGenesis: violated}
  - name: published-returns
    set:
      variant: published
      clients: {count: 2, load: {rate: 2/s, commands: 10}}
      duration: 15 s
      formulas: $afterHalt
      expect: {}
      parameters: {resurrect: 1 ms}
      byzantine: [{nodes: replica 3, behaviours: [falseHalt, {kind: silent, to: clients}], from: 2 s}]
      properties: [StaysHalted, BackToGenesis]
    expect: {StaysHalted: violated, BackToGenesis: holds}

  # The repaired replicas wait for the governors' signatures. One is too few, and two are enough.
  - name: one-governor-left
    set:
      crashes: [{node: governors 1..2, at: 1 s}]
      duration: 15 s
      formulas: $waits
      properties: [StaysHalted]
      expect: {}
    expect: {StaysHalted: holds}
  - name: two-governors-left
    set:
      crashes: [{node: governor 2, at: 1 s}]
      duration: 15 s
      formulas: $waits
      properties: [StaysHalted]
      expect: {}
    expect: {StaysHalted: violated}

expect:
  Agreement: violated
  L1: holds
  NoFalseHalt: holds
  HaltSpreads: holds
  Accountable: holds
  I4: holds
  EpochUnique: holds
  ModeReturn: holds
  CutReceipts: holds
  HaltEnds: holds
  KeepsHistory: holds
