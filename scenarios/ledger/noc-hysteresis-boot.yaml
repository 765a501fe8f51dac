name: noc-hysteresis-boot
about: >-
  The circuit breaker when nothing is wrong: no failure at all, six failures far apart, or a clock that steps back. The
  repaired breaker stays in SYNC_WS. Old failures leave its window, and it counts ticks of a timer, not times of a clock.
  The paper's breaker leaves SYNC_WS in all three situations.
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

  - name: published-first-seconds
    set:
      variant: published
      clients.load: {rate: 1/s, commands: 4}
      parameters: {modes: true}
      duration: 9 s
    expect: {ModeReturn: holds}

  # No failure for 10 s counts as a recovery, and no transition leads back to SYNC_WS.
  - name: published-healthy
    set:
      variant: published
      clients.load: {rate: 1/s, commands: 4}
      duration: 15 s
      parameters: {modes: true}
    expect: {ModeReturn: presumably-violated, NoFlap: holds, modes.SYNC_FV.first: 10.1 s}

  # If last_failure begins at 0, the first poll already sees decades without a failure.
  - name: published-first-poll
    set:
      variant: published
      clients.load: {rate: 1/s, commands: 4}
      duration: 15 s
      parameters: {modes: true, lastFailure: zero}
    expect: {ModeReturn: presumably-violated, NoFlap: violated, modes.SYNC_FV.first: 100 ms}

  # Six failures, 20 s apart. Any other interval gives the same result.
  - name: published-old-failures
    set:
      variant: published
      clients: {count: 1, load: {rate: 3/min}}
      parameters: {modes: true, forget: 0 s}
      byzantine: [{nodes: client 0, behaviours: [{kind: spamRequests, every: 20 s}]}]
      duration: 125 s
    expect: {modes.DEGRADED_SOFT.first: 121.1 s, ModeReturn: presumably-violated}

  # The breaker should wait a minute after the failures at 3 s. The clock steps back, and the subtraction wraps.
  - name: published-clock-step
    set:
      variant: published
      clients.load: {rate: 1/s, commands: 4}
      duration: 15 s
      parameters: {modes: true, forget: 0 s, quiet: 1 min}
      byzantine: [{nodes: client 0, behaviours: [{kind: spamRequests, every: 300 ms}], from: 3 s, until: 3.1 s}]
      clocks: {step: {nodes: replica 0, skew: -1 s, from: 3.5 s}}
    expect: {modes.DEGRADED_SOFT.first: 3.5 s, ModeReturn: presumably-violated, NoFlap: violated}
