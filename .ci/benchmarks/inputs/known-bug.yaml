name: second-vote
about: A saved failure that is marked as known. The benchmark makes copies of it.
system: signed-vote
n: 4
crypto: ideal
parameters: {votesOnce: false}
links: {default: {delay: {uniform: [3 ms, 11 ms]}}}
byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
formulas: {Agreement: "G (count v: decided(value: v) <= 1)"}
properties: [Agreement]
seeds: 2
bug: {property: Agreement, needs: [a Byzantine node], furtherSeeds: 1, known: true}
