name: noc-published-forms
about: >-
  The formulas as the paper prints them, beside those that must hold. Two of them fail without any fault: the events
  of two sessions have unrelated numbers and times, and replicas that execute one after the other are never all at one
  height. The third is vacuous: if submissions are momentary events, a ledger that finalises nothing satisfies it.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 2
  load: {rate: 10/s, commands: 10}
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
stores:
  wal: {delay: 1 ms}
  ledger: {delay: 5 ms}
duration: 20 s
properties: [S1, S2, S4, L1, L2, L2c, L1_pub_transient, L1_pub_latched, L2_pub, S4_pub]

cases:
  # Two sessions: the first event of the one comes after the second of the other.
  - name: no-fault
    set: {parameters.sessions: 2}
    expect: {L2_pub: violated, S4_pub: violated}

  # All clients are cut off for good: nothing is ever final.
  - name: nothing-final
    set: {partitions: [{kind: permanent, from: 0 s, sides: [clients, replicas]}]}
    expect:
      L1: presumably-violated
      L1_pub_latched: presumably-violated
      S1: vacuous
      S2: vacuous
      S4: vacuous
      L2: vacuous
      L2c: vacuous
      L2_pub: vacuous
      Spec:XavierPBFT: vacuous
