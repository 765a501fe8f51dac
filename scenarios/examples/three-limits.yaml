name: three-limits
about: >-
  How many requests a second can the ledger serve, if 99 % must be final within 300 ms? 'nocturne capacity three-limits' finds out.
  Each case has another limit: the replicas' cores, their links, or the client's own congestion control.
system: nocturne
crypto: ideal
links:
  default: {delay: 5 ms}
stores: {ledger: {delay: 10 ms}}
# The search starts at this rate.
clients: {count: 1, lanes: 200, load: {pattern: poisson, rate: 45/s, rest: 2 s}}
properties: [Agreement]
duration: 10 s
seeds: 1..3

cases:
  - {name: slow-cores, set: {costs: {verify.cmd: 10 ms}}}
  - {name: thin-links, set: {bandwidth: {uplink: {nodes: replicas, out: 1500 kbit/s}}}}
  - {name: far-apart, set: {links.default.delay: 40 ms}}

expect: {Agreement: holds, final.p99: at most 300 ms}
