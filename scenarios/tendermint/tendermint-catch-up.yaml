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
properties: [Progress]
cases:
  - {name: correct, expect: {Progress: holds}}
  - {name: sendsWholeHistory, set: {mutant: sendsWholeHistory}, expect: {Progress: presumably-violated}}
