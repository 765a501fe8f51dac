name: noc-s4-lag-vs-liar
about: >-
  Magneto must distinguish a replica that lags from one that signs a false state. The repaired replicas compare digests
  at the same slot. A lagging peer raises an alarm and nothing else. A peer is quarantined only for a signed ANCHOR that
  contradicts a final slot.
  The paper compares the distance between reported states. It flags a correct gateway that lags, and passes a forged
  report.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 1
  lanes: 4
  load: {rate: 10/s, commands: 60}
links:
  default: {delay: {uniform: [2 ms, 10 ms]}}
duration: 20 s
seeds: 1..5

let:
  magneto: {coherence: true, domains: 2, sessions: 2, lag: 8}
  watched:
    NoAlarm: "G (cluster(replicas: 4) -> !lagAlarm(peer: 3))"
    NoQuarantine: "G (cluster(replicas: 4) -> !quarantined(peer: 3))"

cases:
  - name: repaired-lagging
    set:
      parameters: $magneto
      formulas: $watched
      pauses: [{node: replica 3, at: 1 s, until: 4 s}]
    expect: {S4: holds, I2: holds, NoAlarm: violated, NoQuarantine: holds, completed: 60}
  # A restart loses the peers' heights. That is no reason for an alarm.
  - name: repaired-restart
    set:
      parameters: $magneto
      crashes: [{node: replicas, at: 15 s, restart: 16 s}]
    expect: {counters.lag-alarms: 0, completed: 60}
  # Each of the three restarted replicas still notices the peer that stays down.
  - name: repaired-restart-without-one
    set:
      parameters: $magneto
      crashes: [{node: replicas 0..2, at: 2 s, restart: 2100 ms}, {node: replica 3, at: 2 s}]
    expect: {counters.lag-alarms: 3, completed: 60}
  - name: repaired-false-state
    set:
      parameters: $magneto
      formulas: $watched
      byzantine: [{nodes: replica 3, behaviours: [wrongDigest]}]
    expect: {S4: holds, I2: holds, NoFalseQuarantine: holds, NoAlarm: holds, NoQuarantine: violated, completed: 60}

  # Messages to gateway 3 take 2 s, so it is ten events behind.
  - name: published-correct-but-slow
    set:
      variant: published
      clients: {count: 1, load: {rate: 5/s, commands: 25}}
      stores.ledger.delay: 20 ms
      duration: 8 s
      links.slow: {to: replica 3, delay: 2 s}
      parameters: {epsilon: 8}
      properties: [NoFalseQuarantine, NoFalseHalt, S4]
    expect: {NoFalseQuarantine: violated, NoFalseHalt: violated, S4: holds}

  # From here on gateway 3 ignores all events, and Xavier is off, so that it stays empty. If it reports that, Magneto
  # notices. It isolates nobody: all gateways halt.
  - name: published-true-report
    set:
      variant: published
      clients: {count: 1, load: {rate: 5/s, commands: 25}}
      stores.ledger.delay: 20 ms
      duration: 8 s
      parameters: {epsilon: 8, xavier: 0 s}
      byzantine: [{nodes: replica 3, behaviours: [{kind: censor, of: clients}]}]
      formulas: {Noticed: "F drifted(second: 3)"}
      properties: [Noticed, NoFalseQuarantine, NoFalseHalt]
    expect: {Noticed: holds, NoFalseQuarantine: holds, NoFalseHalt: violated}

  - name: published-copied-report
    set:
      variant: published
      clients: {count: 1, load: {rate: 5/s, commands: 25}}
      stores.ledger.delay: 20 ms
      duration: 8 s
      parameters: {epsilon: 8, xavier: 0 s}
      byzantine: [{nodes: replica 3, behaviours: [{kind: censor, of: clients}, forgeReport]}]
      formulas: {Noticed: "F drifted(second: 3)"}
    expect: {Noticed: presumably-violated, completed: 25}

  - name: published-not-a-number
    set:
      variant: published
      clients: {count: 1, load: {rate: 5/s, commands: 25}}
      stores.ledger.delay: 20 ms
      duration: 8 s
      parameters: {epsilon: 8, xavier: 0 s}
      byzantine: [{nodes: replica 3, behaviours: [{kind: censor, of: clients}, {kind: forgeReport, nan: true}]}]
      formulas: {Noticed: "F drifted(second: 3)"}
    expect: {Noticed: presumably-violated, completed: 25}
