name: mtr-complexity
about: >-
  The paper gives O(log n) for routing and for storage (FLATNET 3.2, 4.1, 6.1). One intent floods four kinds of graph.
  Every node must get a message and keep a copy, so both grow with n at least. Only the depth can be logarithmic,
  and the paper argues from the depth.
system: flatnet
n: 8
f: 0
parameters: {origins: node 0, targets: node 1, intents: 1, summary: 10 s}
links:
  default: {delay: 1 ms}
duration: 1 s
crypto: ideal

sweep:
  n: [8, 16, 32, 64, 128, 256]

# Each node sends to all its neighbours but one, and the origin to all. With E edges that is 2E - (n - 1) messages.
# Each exponent is the slope of these exact figures, over the sizes of the sweep.
scaling:
  against: n
  figures:
    counters.pushes/intents: {exponent: 1.0 +- 0.05}
    gauges.depth.max: {exponent: 0.28 +- 0.01, paper: log n}
    counters.stored/intents: {exponent: 1.0 +- 0.01, paper: log n}

cases:
  # The depth is log2(n), from 3 to 8.
  - name: tree
    set: {topology: {kind: tree, degree: 2}}
    expect: {counters.pushes: n - 1}
  # The depth is n / 2.
  - name: ring
    set: {topology: ring}
    scaling: {figures: {gauges.depth.max: {exponent: 1.0 +- 0.01}}}
    expect: {counters.pushes: n + 1}
  # The depth is a little above log3(n).
  - name: random
    set: {topology: {kind: regular, degree: 4}}
    scaling: {figures: {gauges.depth.max: {exponent: 0.33 +- 0.1}}}
    expect: {counters.pushes: 3 * n + 1}
  - name: full
    set: {topology: full}
    scaling: {figures: {counters.pushes/intents: {exponent: 2.0 +- 0.1}, gauges.depth.max: {exponent: 0 +- 0.01}}}
    expect: {counters.pushes: n * n - 2 * n + 1, gauges.depth.max: 1}

expect: {M3: holds, M4: holds, counters.stored: n}
