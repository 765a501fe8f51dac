name: noc-cold-replay
about: >-
  A ledger of 10,000 events for the cold audit: write it with '--ledger DIR', and verify it with 'nocturne audit DIR'.
  The first primary crashes and restarts, so the ledger holds certificates of two views.
system: nocturne
n: 4
f: 1

clients: {count: 4, lanes: 256, payload: 16 B, load: {pattern: poisson, rate: 400/s, commands: 2500}}
links:
  default: {delay: {uniform: [4 ms, 6 ms]}}
crashes:
  - {node: replica 0, at: 3 s, restart: 4 s}
# A small window makes batches fill.
parameters: {sessions: 4, window: 8, checkpoint: 4}
duration: 60 s
# --ledger switches to real signatures.
crypto: ideal

expect: {Agreement: holds, S1: holds, OutcomeUnique: holds, L1: holds, completed: 10000, rejected: 0}
