name: noc-magneto-pairs
about: >-
  The paper's Magneto compares every pair of gateways (section 6.2). Each of four gateways has a client that writes five
  events. Two gateways cannot reach each other, so each lacks the other's five events. Their distance is 7.07, and no
  other pair has more than 5. Magneto must report that pair first, whichever it is.
system: nocturne
variant: published
n: 4
crypto: ideal

clients: {count: 4, load: {rate: 10/s, commands: 5}}
links:
  default: {delay: 5 ms}
stores:
  ledger: {delay: 20 ms}
# Without Xavier, nobody fills the gaps.
parameters: {epsilon: 6, xavier: 0 s, finalise: 10 ms}
partitions: [{kind: permanent, from: 0 s, sides: [replica 0, replica 1]}]
duration: 3 s
properties: [Reported]

cases:
  - name: pair-0-1
    set:
      partitions.0.sides: [replica 0, replica 1]
      formulas: {Reported: "!drifted() U drifted(first: 0, second: 1)"}
  - name: pair-0-2
    set:
      partitions.0.sides: [replica 0, replica 2]
      formulas: {Reported: "!drifted() U drifted(first: 0, second: 2)"}
  - name: pair-0-3
    set:
      partitions.0.sides: [replica 0, replica 3]
      formulas: {Reported: "!drifted() U drifted(first: 0, second: 3)"}
  - name: pair-1-2
    set:
      partitions.0.sides: [replica 1, replica 2]
      formulas: {Reported: "!drifted() U drifted(first: 1, second: 2)"}
  - name: pair-1-3
    set:
      partitions.0.sides: [replica 1, replica 3]
      formulas: {Reported: "!drifted() U drifted(first: 1, second: 3)"}
  - name: pair-2-3
    set:
      partitions.0.sides: [replica 2, replica 3]
      formulas: {Reported: "!drifted() U drifted(first: 2, second: 3)"}
  # A threshold above the distance shows that the formula can fail.
  - name: below-the-threshold
    set:
      parameters.epsilon: 8
      formulas: {Reported: "!drifted() U drifted(first: 0, second: 1)"}
    expect: {Reported: presumably-violated}

expect: {Reported: holds, completed: 20}
