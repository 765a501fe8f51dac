name: tendermint-slow-links
about: >-
  Tendermint serves a steady load on slow links. The file has no faults, but a deadline, so that
  'nocturne hunt --strategy operation' notices a replica that catches up too slowly. A Byzantine proposer in every height
  would break the deadline too.
system: tendermint
n: 4
crypto: ideal
links: {default: {delay: 5 ms}}
bandwidth: {default: {in: 50 kbit/s}}
clients: {lanes: 16, load: {rate: 5/s, commands: 425}}
liveness: {after: 80 s}
# A shorter bound would empty the links' queues.
delta: 10 min
duration: 190 s
# The faults end at 80 s. A replica then needs about 15 s to fetch all that it can have missed.
formulas: {InTime: "forall q: G (submitted(request: q) -> F[<=105s] accepted(request: q))"}
properties: [InTime]
expect: {InTime: holds}
