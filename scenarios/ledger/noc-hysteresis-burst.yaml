name: noc-hysteresis-burst
about: >-
  The circuit breaker during a burst of failures. Every write to the ledger takes 400 ms, four times as long as it
  should, and a request comes every 500 ms. The repaired breaker counts failures in a sliding window. It trips at 5 s, as
  soon as the hold time after the start allows.
  The paper's breaker measures the time since the last failure, so it trips only when the failures have ended.
system: nocturne
n: 1
f: 0
crypto: ideal

clients:
  count: 1
  load: {rate: 2/s, commands: 10}
links:
  default: {delay: 1 ms}
stores:
  ledger: {delay: 400 ms}
duration: 60 s

cases:
  - name: repaired
    set:
      parameters: {modes: true}
      formulas:
        TripsInTime: "G (entered(mode: 0, onTick: 0) -> F[<=5s] mode(mode: 1))"
    expect: {TripsInTime: holds, NoFlap: holds, ModeReturn: holds, ModeAuthority: holds, completed: 10}

  # A bad signature every 500 ms. The last arrives at 59.501 s, and the poll at 60.6 s trips.
  - name: published-long-burst
    set:
      variant: published
      clients.load: {rate: 2/s}
      stores.ledger.delay: 20 ms
      duration: 65 s
      parameters: {modes: true, xavier: 0 s}
      byzantine: [{nodes: client 0, behaviours: [{kind: spamRequests, every: 500 ms}], until: 60 s}]
      properties: [NoFlap]
    expect: {modes.DEGRADED_SOFT.first: 60.6 s, NoFlap: holds}

  # The healthy gateway enters SYNC_FV at 10.1 s. Eleven failures arrive at 11 s, and it leaves that mode at 12.1 s.
  - name: published-short-burst
    set:
      variant: published
      clients.load: {rate: 2/s}
      stores.ledger.delay: 20 ms
      parameters: {modes: true}
      byzantine: [{nodes: client 0, behaviours: [{kind: spamRequests, every: 1 s}], from: 11 s, until: 11.1 s}]
      duration: 15 s
      properties: [NoFlap]
    expect: {NoFlap: violated, modes.SYNC_FV.first: 10.1 s, modes.DEGRADED_SOFT.first: 12.1 s}
