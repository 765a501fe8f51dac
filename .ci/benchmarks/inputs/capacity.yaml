name: capacity
about: Each replica of HotStuff needs 25 ms for each request.
system: hotstuff
n: 4
crypto: ideal
clients: {lanes: 50, load: {pattern: poisson, rate: 15/s}}
links: {default: {delay: 4 ms}}
costs: {work.request: 25 ms}
duration: 4 s
expect: {reply.p50: at most 400 ms}
