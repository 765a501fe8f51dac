name: tendermint-catch-up
about: >-
  Replica 3 misses 800 requests, and returns on a slow link. Replica 0 then crashes, so the others need it. It must fetch each
  decision about once, or the copies fill its link.
system: tendermint
n: 4
links: {default: {delay: 5 ms}}
bandwidth: {slow: {nodes: replica 3, in: 300 kbit/s}}
clients: {lanes: 16, load: {rate: 20/s, commands: 900}}
crashes: [{node: replica 3, at: 1 ms, restart: 40 s}, {node: replica 0, at: 42 s}]
duration: 60 s
crypto: ideal
# The mutant is slow and not stuck, so only a deadline shows it.
formulas: {InTime: "forall q: G (submitted(request: q) -> F[<=15s] accepted(request: q))"}
properties: [InTime]
cases:
  - {name: correct, expect: {InTime: holds}}
  - {name: sendsWholeHistory, set: {mutant: sendsWholeHistory}, expect: {InTime: violated}}
