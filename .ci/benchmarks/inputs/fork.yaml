name: fork
about: The quorum is too small, so the ledger forks as soon as its primary equivocates.
system: nocturne
n: 4
quorum: 2
unsafe: true
crypto: ideal
clients: {count: 2, lanes: 10, load: {pattern: poisson, rate: 25/s}}
links: {default: {delay: {uniform: [3 ms, 11 ms]}}}
byzantine: [{nodes: replica 0, from: 1 s, behaviours: [equivocatePrePrepare, doubleCommit]}]
properties: [Agreement]
duration: 2 s
