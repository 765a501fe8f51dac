name: three-phase
about: >-
  PBFT's three phases under one leader, with signatures, over links that lose one message in a
  hundred: the exchange by which simulators are measured, and the smallest system that ships.
system: three-phase

sweep: {n: [4, 7, 16]}
links:
  default: {delay: {lognormal: {median: 20 ms, sigma: 0.4}}, loss: 1 %}
duration: 60 s

expect:
  decided.count: at least 50
