name: rta-detection
about: >-
  R8: 400 workers each forge m results, and a share ρ of all results is audited. The share of the cheats that are caught agrees with
  1 - (1 - ρ)^m. The tolerances are four standard deviations of the binomial distribution.
system: compute-market
crypto: ideal
let: {m: 1}
# A slashing takes little of the stake here, so that a cheat stays and forges all its m results.
parameters: {workers: 500, relays: 0, service: 100 ms, heartbeat: 1 s, audit: 10 %, penalty: 1}
clients: {count: 20, lanes: 20, load: {pattern: burst, burst: 20, every: 500 ms, commands: 20, start: 100 ms, together: true}}
links:
  default: {delay: 1 ms}
byzantine:
  - {nodes: workers 0..399, behaviours: [{kind: forgeResults, tasks: $m, audits: false}]}
duration: 14 s
expect: {FairSlashing: holds}

# Each burst gives every cheat one task, unless it is busy with an audit. So there are a few more than m bursts.
cases:
  # 400 * 0.1 = 40.
  - name: m-1
    set: {duration: 2 s}
    expect: {faults.forgeResults.injected: 400, counters.workers-caught: 40 +- 24}
  # 400 * (1 - 0.9^5) = 163.8.
  - name: m-5
    set: {m: 5, clients.load.commands: 160, duration: 6 s}
    expect: {faults.forgeResults.injected: 2000, counters.workers-caught: 164 +- 39}
  # 400 * (1 - 0.9^20) = 351.4.
  - name: m-20
    set: {m: 20, clients.load.commands: 480}
    expect: {faults.forgeResults.injected: 8000, counters.workers-caught: 351 +- 26}
  - name: published
    set:
      variant: {attestation: published}
      duration: 2 s
      paper:
        counters.workers-caught: {says: 400, quote: "100% against node spoofing", source: RTAIOS 5.2, mark: contradicted, why: a fingerprint says nothing about a result}
    expect: {counters.workers-caught: 0, counters.wrong-results: 400, FairSlashing: vacuous}
