name: noc-halt-dos
about: >-
  Can one bad message stop the ledger? A Byzantine client sends one a minute, for ten minutes. The repaired replicas halt
  only on two conflicting quorum certificates, which neither a client nor f replicas can make.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  groups:
    correct: {load: {rate: 2/s, commands: 1200}}
    attacker: {load: {every: 60 s, start: 30 s, commands: 10}}
links:
  default: {delay: {uniform: [2 ms, 10 ms]}}
byzantine:
  - {nodes: client 1, behaviours: [doubleSubmit]}
duration: 610 s
seeds: 1..3

cases:
  # Two commands under one number. One becomes an event, and the other gets a receipt.
  - name: repaired
    set: {parameters: {governors: 3, modes: true}}
    expect: {NoFalseHalt: holds, L1: holds}
  # A replica sends five false proofs with every slot, and orders everybody back to the genesis.
  - name: repaired-false-proofs
    set:
      parameters: {governors: 3, modes: true}
      byzantine:
        - {nodes: client 1, behaviours: [doubleSubmit]}
        - {nodes: replica 3, behaviours: [falseHalt, forgeResume, forgeHealth]}
      clients.groups.correct.load.commands: 120
      clients.groups.attacker.load.commands: 1
      duration: 70 s
    expect: {NoFalseHalt: holds, L1: holds}
