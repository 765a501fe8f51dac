name: rta-market
about: >-
  Prices with 100 sellers and 200 buyers, of whom half arrive after 10 s. The posted price converges if its gain is inside the
  stability bound, and oscillates outside it. The call market finds the same price in one auction.
system: compute-market
crypto: ideal
# Costs and limits are uniform in 0..1M. With x = p / 1M, supply is 200 x a second, and demand after the shock 200 (1 - x).
# They cross at 500,000, where both elasticities are 1. So the bound is κ < 2 / (1 + 1), and each period multiplies the error by 1 - 2κ.
parameters:
  workers: 100
  relays: 1
  service: 500 ms
  heartbeat: 1 s
  lowestCost: 0
  highestCost: 1M
  lowestLimit: 1
  highestLimit: 1M
  price: 300k
  floor: 10k
  ceiling: 1M
clients:
  groups:
    early: {count: 100, lanes: 8, mix: {chat: 1}, load: {rate: 1/s, start: 5 ms}}
    late: {count: 100, lanes: 8, mix: {chat: 1}, load: {rate: 1/s, start: 10005 ms}}
duration: 24 s
# The load goes on to the end, because the price would fall without it. So tasks are open then, and R5 is left out.
properties: [R1, R2, R3, R6, R7, R10, R11]
expect: {R1: holds, R10: holds}

cases:
  - name: gain-25
    set: {parameters.gain: 25}
    expect: {gauges.price.tail.min: 500000 +- 10000, gauges.price.tail.max: 500000 +- 10000}
  - name: gain-70
    set:
      parameters.gain: 70
      paper:
        gauges.price.last: {says: 500000 +- 10000, quote: "Hayekian price discovery", source: RTAIOS 1.1, mark: emerges, why: price discovery; no node knows where supply and demand cross}
    expect: {gauges.price.tail.min: 500000 +- 10000, gauges.price.tail.max: 500000 +- 10000}
  # Supply and demand move in steps of 10,000. Near the bound, a cycle of up to 1 / (2 - 2κ) = 5 steps remains.
  - name: gain-90
    set: {parameters.gain: 90}
    expect: {gauges.price.tail.min: 500000 +- 55000, gauges.price.tail.max: 500000 +- 55000}
  - name: gain-110
    set: {parameters.gain: 110}
    expect: {gauges.price.tail.min: below 250000, gauges.price.tail.max: above 750000}

  # The hundredth bid is 505,000, and the hundredth ask 495,000.
  - name: call-market
    set:
      parameters.market: call
      parameters.capacity: 2
      parameters.price: off
      parameters.floor: off
      parameters.ceiling: off
    expect: {gauges.price.tail.min: 500000, gauges.price.tail.max: 500000}

  # The workers are away for five seconds. The price goes to its ceiling, and comes back to 333,333, where 200 x = 100 (1 - x).
  - name: no-supply
    set: {pauses: [{node: workers, at: 1 s, until: 6 s}], clients.groups.late: off}
    expect: {gauges.price.max: 1000000, gauges.price.last: 333333 +- 6667}
  - name: no-supply-published
    set:
      variant: {pricing: published}
      pauses: [{node: workers, at: 1 s, until: 6 s}]
      clients.groups.late: off
      parameters.deadline: 10 s
      properties: [R1, R5, R10]
    expect: {R5: violated}

  # One worker supplies two thirds of a task in a period. Nobody asks before 3 s, so the price stays at the floor.
  - name: long-task
    set:
      parameters: {workers: 1, service: 1500 ms, lowestLimit: 200k, highestLimit: 200k}
      clients: {load: {commands: 1, start: 3500 ms}}
      duration: 6 s
    expect: {completed: 1}
  # The four workers cost 50k, 150k, 250k and 350k. The first keeps the price at the floor, but only the last serves 'code'.
  - name: costly-realm
    set:
      parameters: {workers: 4, realms: 1, lowestCost: 0, highestCost: 400k, lowestLimit: 200k, highestLimit: 200k, deadline: 2 s}
      clients: {mix: {chat: 1, code: 1}, load: {rate: 5/s, commands: 20, start: 500 ms}}
      properties: [R1, R5, R10]
      duration: 7 s
    expect: {R5: holds, counters.declined: above 0, gauges.price.max: 110000}

  # The paper's cost is $0.11 against $0.49. A GPU is busy for load * service / workers of the time: 44 or 140.8 tasks a second.
  # The figure is lower by the last half second of the run.
  - name: owned
    set:
      parameters: {workers: 100, relays: 1, service: 500 ms, heartbeat: 1 s}
      clients: {count: 1, lanes: 100, load: {rate: 44/s}}
      paper:
        gauges.price.last: {says: 110000, quote: "$0.11", source: RTAIOS 4.2, mark: chosen, why: the workers' cost is our input}
    expect: {counters.busy-ms/capacity-ms: 22 % +- 1 %}
  - name: pooled
    set:
      parameters: {workers: 100, relays: 1, service: 500 ms, heartbeat: 1 s}
      clients: {count: 1, lanes: 100, load: {rate: 140.8/s}}
      paper:
        counters.busy-ms/capacity-ms: {says: 70.4 % +- 2 %, quote: "3.2× improved resource utilization", source: RTAIOS abstract, mark: chosen, why: 3.2 times the load of the case 'owned' is our input}
        gauges.price.last: {says: 269500 +- 2500, quote: "45% cost reduction", source: RTAIOS abstract, mark: contradicted, why: "45 % below 0.49; the paper's own 0.11 is 77.6 % below"}
    expect: {counters.busy-ms/capacity-ms: 70.4 % +- 2 %, gauges.price.last: 110000}
