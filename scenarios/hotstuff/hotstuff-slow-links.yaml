name: hotstuff-slow-links
about: >-
  HotStuff serves 12 of the 15 requests a second that its links allow. The file has no faults, but a deadline, so that
  'nocturne hunt --strategy operation' notices a collapse under overload. Try it with
  '--set parameters.congestionControl=false'.
system: hotstuff
n: 4
crypto: ideal
links: {default: {delay: 5 ms}}
bandwidth: {default: {in: 1 Mbit/s, out: 1 Mbit/s}}
clients: {count: 2, lanes: 150, payload: 4 kB, load: {rate: 6/s, commands: 150}}
liveness: {after: 2 s}
# A shorter bound would empty the links' queues.
delta: 10 min
duration: 100 s
# All requests together need the links for 20 s. A request may take three times as long.
formulas: {InTime: "forall q: G (submitted(request: q) -> F[<=60s] (accepted(request: q) | abandoned(request: q)))"}
properties: [InTime]
expect: {InTime: holds}
