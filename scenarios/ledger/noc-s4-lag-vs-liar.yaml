name: noc-s4-lag-vs-liar
about: >-
  Magneto must distinguish a replica that lags from one that signs a false state. The repaired replicas compare digests
  at the same slot. A lagging peer raises an alarm and nothing else. A peer is quarantined only for a signed ANCHOR that
  contradicts a final slot.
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
  - name: repaired-false-state
    set:
      parameters: $magneto
      formulas: $watched
      byzantine: [{nodes: replica 3, behaviours: [wrongDigest]}]
    expect: {S4: holds, I2: holds, NoFalseQuarantine: holds, NoAlarm: holds, NoQuarantine: violated, completed: 60}
