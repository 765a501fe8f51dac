name: ledger
about: Five clients keep the ledger busy, without faults.
system: nocturne
n: 4
crypto: ideal
let: {each: 20}
clients: {count: 5, lanes: 6, load: {pattern: poisson, rate: 60/s, commands: $each}}
links: {default: {delay: {uniform: [3 ms, 11 ms]}}}
stores: {wal: {delay: 2 ms}, ledger: {delay: 5 ms}}
duration: 1 h
expect: {completed: 5 * $each}
