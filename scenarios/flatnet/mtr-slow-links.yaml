name: mtr-slow-links
about: >-
  FLATNET spreads 80 intents, and half of its nodes have slow links. The file has no faults, but a deadline, so that
  'nocturne hunt --strategy operation' notices a node that catches up too slowly.
system: flatnet
n: 8
f: 1
crypto: ideal
links: {default: {delay: 10 ms}}
bandwidth: {slow: {nodes: nodes 4..7, in: 1 Mbit/s}}
parameters: {origins: node 0, targets: node 7, intents: 80, every: 125 ms, payload: 1000 B}
liveness: {core: nodes, after: 7 s, within: 12 s}
# A shorter bound would empty the links' queues.
delta: 10 min
duration: 24 s
properties: [M4t]
expect: {M4t: holds}
