name: register
about: >-
  A primary and two backups keep a register while messages are lost and the primary restarts. If only the primary
  answers, the register is linearizable. If backups answer reads, a client can read an old value.
system: register
n: 3
clients:
  count: 3
  load: {model: closed, think: 5 ms, commands: 8}
parameters: {askAll: true}
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
  among-replicas: {from: replicas, to: replicas, loss: 20 %}
stores:
  disk: {delay: 2 ms}
crashes:
  - {node: replica 0, at: 150 ms, restart: 250 ms}
duration: 10 s
seeds: 1..50

cases:
  - name: correct
    expect: {Linearizable: holds, completed: 24}
  - name: backup-reads
    set: {parameters.backupReads: true}
    expect: {Linearizable: violated}
