name: tendermint-stall
about: >-
  One replica has decided a height. After GST, a Byzantine replica keeps the two others going from round to round.
  They must still ask for the decision.
system: tendermint
n: 4
parameters: {timeout: 50 ms, timeoutStep: 10 ms, values: 1000, askAll: true}
clients: {load: {model: closed, commands: 3}}
links: {default: {delay: {uniform: [1 ms, 10 ms]}, reorder: {chance: 30 %, by: 5016 us}}}
stores: {wal: {delay: 1 ms}}
liveness: {after: 1 s}
delta: 10 ms
duration: 20 s
limits: {events: 50000}
byzantine:
  - {nodes: [replica 1], behaviours: [twins]}
  - {nodes: [replica 1], behaviours: [{kind: equivocate}, {kind: replay}]}
rounds:
  - {round: 1..4, leader: replica 1}
  - {round: 1, messages: [PROPOSAL, PREVOTE, POLKA, WISH, DECISIONS, REQUEST, REPLY], sides: [[replica 0, replica 1, replica 2], [twin 1, replica 3]]}
  - {round: 1, messages: PRECOMMIT, sides: [[replica 1, replica 2], [twin 1, replica 3]]}
  - {round: 1, messages: PRECOMMIT, kind: one-way, sides: [[replica 1, replica 2], [replica 0]]}
  - {round: 2, messages: [PROPOSAL, PREVOTE, POLKA, WISH, DECISIONS, REQUEST, REPLY], sides: [[twin 1, replica 3, replica 0], [replica 1, replica 2]]}
  - {round: 2, messages: PRECOMMIT, sides: [[twin 1, replica 0], [replica 1, replica 2, replica 3]]}
  - {round: 3, sides: [[replica 1, replica 2, replica 3], [twin 1, replica 0]]}
  - {round: 4, sides: [[replica 1, replica 2, replica 3], [twin 1, replica 0]]}
# Few seeds give the order of messages that the attack needs.
seeds: 531
crypto: ideal
# The mutant gets free by chance, after 23 s. So only a deadline shows it.
formulas:
  InTime: "forall h: G (started(height: h) -> F[<=10s] (decided(height: h) | !started(height: h)))"
properties: [InTime]
cases:
  - {name: correct, expect: {InTime: holds}}
  - {name: wishesOnlyWhenIdle, set: {mutant: wishesOnlyWhenIdle}, expect: {InTime: violated}}
