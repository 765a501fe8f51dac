name: rta-failover-820
about: >-
  Ten of 1,024 workers fail while they run a task. Recovery takes 820 ms on average with our choice of heartbeat and delays, and
  only if the spare worker keeps a standby tunnel. A worker that was only slow is paid too, unless leases have epochs.
system: compute-market
crypto: ideal
let:
  # Their heartbeats are spread evenly over the period of 250 ms.
  failing:
    [worker 51, worker 153, worker 255, worker 357, worker 459, worker 561, worker 663, worker 765, worker 867, worker 969]
parameters: {workers: 1024, relays: 14, service: 1500 ms, heartbeat: 250 ms, misses: 3, reroute: 120 ms, flight: 75 ms}
clients: {count: 20, lanes: 50, load: {pattern: burst, burst: 50, commands: 50, start: 500 ms, together: true}}
links:
  uplink: {from: workers, to: relays, delay: 75 ms}
crashes:
  - {node: $failing, at: 1 s}
duration: 4 s
formulas:
  Resumed: "forall q: G (expired(task: q) -> F[<=200ms] started(task: q))"
expect: {completed: 1000, counters.leases: 1010, counters.payments: 1000, R2: holds, R3: holds, R4: holds, Resumed: holds}

cases:
  # The last heartbeat was 125 ms before the crash on average: 3 * 250 - 125 + 75 + 120 = 820.
  - name: warm
    set:
      paper:
        recovery.mean: {says: 820 ms +- 1 ms, source: RTAIOS 4.2, mark: chosen, why: "the heartbeat, the misses and both delays are our inputs"}
    expect: {recovery.mean: 820 ms +- 1 ms, recovery.max: at most 945 ms}
  - name: cold
    set:
      variant: {tunnels: published}
      duration: 7 s
      paper:
        recovery.mean: {says: 820 ms +- 1 ms, source: RTAIOS 4.2, mark: contradicted, why: a tunnel takes 3 s to start in FLATNET A.2}
    expect: {recovery.mean: 3820 ms +- 1 ms, Resumed: violated}
  - name: slow
    set: {crashes: [], pauses: [{node: $failing, at: 1 s, until: 2500 ms}]}
  - name: slow-published
    set: {variant: {leases: published}, crashes: [], pauses: [{node: $failing, at: 1 s, until: 2500 ms}]}
    expect: {counters.payments: 1010, R2: violated, R3: violated, Spec:RtaTask: violated}
