name: mtr-latency-147
about: >-
  The paper measures 147 ms +- 23 ms (95 %) for an intent, and names neither the network nor the route (FLATNET 4.1).
  Three tunnels in a row give these figures, because we chose their delays so. Six give twice as much. Stability, which
  the paper does not have, takes longer still.
system: flatnet
n: 4
f: 0
topology: line

# A hop is 22 + 5 + 22 = 49 ms, with a deviation of 4.79 ms * sqrt(2) = 6.775 ms.
# Three hops are 147 ms, with a deviation of 11.73 ms; 95 % are within 23 ms, and the 95th percentile is 166.3 ms.
links:
  default: {delay: {normal: {mean: 22 ms, deviation: 4.79 ms}}, relay: 5 ms}
stores:
  log: {delay: 0 ms}
parameters: {origins: node 0, targets: node 3, intents: 1000, every: 1 s, summary: 10 s}
duration: 1002 s
crypto: ideal
seeds: 1..5

cases:
  - name: three-hops
    paper:
      delivery.mean: {says: 147 ms +- 1.5 ms, source: FLATNET 4.1, mark: chosen, why: three hops of 49 ms are our input}
      delivery.p95:
        says: 166.3 ms +- 3.5 ms
        quote: "147ms ±23ms (95%)"
        source: FLATNET 4.1
        mark: chosen
        why: we chose the deviation of a hop so that 95 % are within 23 ms
    expect:
      # The primary waits 100 ms and writes twice. Each hop then takes a NOTICE, a PULLCUTS and a CUTS.
      stable.mean: 100 ms + 4 ms + 9 * 49 ms +- 3 ms
  - name: six-hops
    set: {n: 7, parameters.targets: node 6, duration: 1003 s}
    expect:
      delivery.mean: 294 ms +- 2.5 ms

expect: {completed: 1000, M4: holds}
