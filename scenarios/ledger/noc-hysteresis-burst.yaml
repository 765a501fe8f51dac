name: noc-hysteresis-burst
about: >-
  The circuit breaker during a burst of failures. Every write to the ledger takes 400 ms, four times as long as it
  should, and a request comes every 500 ms. The repaired breaker counts failures in a sliding window. It trips at 5 s, as
  soon as the hold time after the start allows.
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
