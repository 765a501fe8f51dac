name: noc-hysteresis-repaired
about: >-
  Modes under failures that come and go. A replica degrades when the weight of its recent failures reaches 5. It returns
  through SYNC_FV once they have stopped and a quorum votes for it. It never changes its mode twice within the hold time,
  and one Byzantine replica can degrade nobody.
  The paper's breaker has no transition back to SYNC_WS.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 1
  load: {rate: 4/s, commands: 160}
links:
  default: {delay: {uniform: [2 ms, 10 ms]}}
duration: 150 s
seeds: 1..5

let:
  modes: {modes: true}
  healthy: {NoFlap: holds, ModeReturn: holds, ModeAuthority: holds, L1: holds, completed: 160}
  stays: {StaysNormal: "forall m: G (mode(mode: m) -> m = 0)"}

cases:
  # The store of one replica is slow for ten seconds. The other three keep serving.
  - name: one-replica
    set:
      parameters: $modes
      stores.ledger.faults: [{kind: delay, nodes: replica 3, from: 5 s, until: 15 s, by: 400 ms}]
      formulas: {OthersStayNormal: "forall r, m: G (mode(replica: r, mode: m) -> (r = 3 | m = 0))"}
    expect: {NoFlap: holds, ModeReturn: holds, OthersStayNormal: holds, completed: 160, final.max: at most 200 ms}
  # A replica that crashes for good while it is degraded need not return. The others must.
  - name: crash-while-degraded
    set:
      parameters: $modes
      stores.ledger.faults: [{kind: unavailable, from: 5 s, until: 15 s}]
      crashes: [{node: replica 3, at: 14 s}]
    expect: $healthy
  - name: all-stores-fail
    set:
      parameters: $modes
      stores.ledger.faults: [{kind: unavailable, from: 5 s, until: 15 s}]
    expect: $healthy
  # No quorum for half of each period, for a minute.
  - name: flapping-8s
    set:
      parameters: $modes
      partitions: [{kind: flapping, period: 8 s, from: 5 s, until: 65 s, sides: [replicas 0..1, replicas 2..3]}]
    expect: $healthy
  - name: flapping-60s
    set:
      parameters: $modes
      partitions: [{kind: flapping, period: 60 s, from: 5 s, until: 65 s, sides: [replicas 0..1, replicas 2..3]}]
    expect: $healthy
  - name: byzantine
    set:
      parameters: $modes
      byzantine: [{nodes: replica 0, behaviours: [wrongDigest, forgeHealth, {kind: delayTo, by: 300 ms}]}]
      formulas: $stays
    expect: {StaysNormal: holds, L1: holds, NoFalseQuarantine: holds}

  # The stores fail for 3 s, and each retry counts. The gateways degrade at about 6 s, and stay so.
  - name: published-listing
    set:
      variant: published
      clients.load: {rate: 1/s, commands: 10}
      duration: 30 s
      stores: {ledger: {delay: 20 ms, faults: [{kind: unavailable, from: 1.9 s, until: 5 s}]}}
      parameters: {modes: true, forget: 0 s}
      properties: [ModeReturn, NoFlap, L1]
    expect: {ModeReturn: presumably-violated, NoFlap: holds, L1: presumably-violated}

  # If old failures are forgotten, the gateways serve again, but in SYNC_FV for ever.
  - name: published-with-reset
    set:
      variant: published
      clients.load: {rate: 1/s, commands: 10}
      duration: 30 s
      stores: {ledger: {delay: 20 ms, faults: [{kind: unavailable, from: 1.9 s, until: 5 s}]}}
      parameters: {modes: true}
      properties: [ModeReturn, NoFlap, L1]
    expect: {ModeReturn: presumably-violated, NoFlap: holds, L1: holds, completed: 10}
