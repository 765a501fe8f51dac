name: ledger
about: A kernel of .ci/benchmarks/instructions.py, in which the ledger and its monitors do most of the work.
system: nocturne
n: 4
crypto: ideal
clients: {load: {model: closed, commands: 500}}
links: {default: {delay: 5 ms}}
duration: 10 min
