name: overload
about: >-
  The ledger, HotStuff and Tendermint under up to ten times the load that they can serve. A replica needs 10 ms for each request,
  so the capacity is 100 requests a second. The clients' congestion control keeps the excess at the clients, and the served load
  levels off.
system: nocturne
n: 4
crypto: ideal
links:
  default: {delay: 5 ms}
# The rate is that of each of the two clients.
clients: {count: 2, lanes: 500, load: {pattern: poisson, rate: $rate}}
properties: [Agreement]
warmup: 5 s
duration: 15 s

let: {rate: 25/s}
sweep:
  rate: [42/s, 50/s, 100/s, 500/s]

cases:
  - {name: ledger, set: {costs: {verify.cmd: 10 ms}}}
  - {name: HotStuff, set: {system: hotstuff, costs: {work.request: 10 ms}}}
  - {name: Tendermint, set: {system: tendermint, costs: {verify.cmd: 10 ms}}}

expect: {Agreement: holds, throughput: at least 80/s}
