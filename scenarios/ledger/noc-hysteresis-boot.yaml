name: noc-hysteresis-boot
about: >-
  The circuit breaker when nothing is wrong: no failure at all, six failures far apart, or a clock that steps back. The
  repaired breaker stays in SYNC_WS. Old failures leave its window, and it counts ticks of a timer, not times of a clock.
system: nocturne
n: 1
f: 0
crypto: ideal

clients:
  count: 1
  load: {every: 60 s, commands: 6}
links:
  default: {delay: 1 ms}
duration: 400 s

let:
  stays: {StaysNormal: "forall m: G (mode(mode: m) -> m = 0)"}

cases:
  - name: repaired-healthy
    set: {parameters: {modes: true}, formulas: $stays}
    expect: {StaysNormal: holds, completed: 6}
  # Each of the six writes is slow.
  - name: repaired-old-failures
    set: {parameters: {modes: true}, formulas: $stays, stores.ledger.delay: 400 ms}
    expect: {StaysNormal: holds, completed: 6}
  - name: repaired-clock-step
    set:
      parameters: {modes: true}
      formulas: $stays
      stores.ledger.delay: 400 ms
      clocks.step: {nodes: replica 0, skew: -1 s, from: 60500 ms}
    expect: {StaysNormal: holds, completed: 6}
