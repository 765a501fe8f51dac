name: long-hotstuff
about: HotStuff serves a steady load for as long as the run lasts.
system: hotstuff
n: 4
crypto: ideal
clients: {count: 2, lanes: 8, load: {pattern: poisson, rate: 4/s}}
links: {default: {delay: {uniform: [3 ms, 11 ms]}}}
duration: 1 min
