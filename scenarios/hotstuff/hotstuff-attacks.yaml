name: hotstuff-attacks
about: >-
  One scripted attack on each of five known bugs of HotStuff. Replica 0 is Byzantine: it runs as two copies, and leads
  every view. Each attack forks its mutant, and fails against the correct protocol.
system: hotstuff
n: 4
parameters: {lastView: 10, tenure: 1, values: 65536, timeout: 100 ms, timeoutLimit: 100 ms, batchWait: 80 ms}
clients: {count: 0}
links:
  default: {delay: 1 ms}
stores:
  wal: {delay: 1 ms}
byzantine: [{nodes: replica 0, behaviours: [twins]}]
duration: 2 s
seeds: 1..5
properties: [Agreement, Commits]
formulas:
  # Guards against vacuity: without a commit, Agreement holds trivially.
  Commits: "F committed(height: 1)"

# Below, A1 is the block of `replica 0` in view 1, and B4 is that of `twin 0` in view 4.
# The twin receives no NEWVIEW, so it can ignore the certificates of the others.
let:
  # Only replica 1 sees A3, and commits A1. The others are not locked yet, so they follow B4, which forks from genesis.
  twoChain:
    - {round: 1..10, leader: replica 0, messages: [NEWVIEW], sides: [[replicas], [twin 0]]}
    - {round: 1..2, sides: [[replicas], [twin 0]]}
    - {round: 3, sides: [[replicas 0..1], [replicas 2..3], [twin 0]]}
    - {round: 4..10, sides: [[replicas 0..1], [replicas 2..3, twin 0]]}
  # A1 and B2 are both certified. Replica 1 sees the chain A1, A3, A4, A5, and commits A1. The others are locked on A1,
  # but B2 has a higher view, so they follow B6, which extends it.
  gap:
    - {round: 1..10, leader: replica 0, messages: [NEWVIEW], sides: [[replicas], [twin 0]]}
    - {round: 1, sides: [[replicas], [twin 0]]}
    - {round: 2, sides: [[replica 0], [twin 0, replicas 1..3]]}
    - {round: 3..4, sides: [[replicas], [twin 0]]}
    - {round: 5, sides: [[replicas 0..1], [replicas 2..3], [twin 0]]}
    - {round: 6..10, sides: [[replicas 0..1], [twin 0, replicas 2..3]]}
  # Only replica 1 sees A4, and commits A1. The others are locked on A1, and must refuse B5, which forks from genesis.
  locked:
    - {round: 1..10, leader: replica 0, messages: [NEWVIEW], sides: [[replicas], [twin 0]]}
    - {round: 1..3, sides: [[replicas], [twin 0]]}
    - {round: 4, sides: [[replicas 0..1], [replicas 2..3], [twin 0]]}
    - {round: 5..10, sides: [[replicas 0..1], [replicas 2..3, twin 0]]}
  # Replicas 2 and 3 hear both copies. With their votes, each copy certifies its own chain.
  both:
    - {round: 1..4, leader: replica 0, sides: [[replica 1], [replica 0, replicas 2..3, twin 0]]}
    - {round: 5..10, leader: replica 0, sides: [[replicas], [twin 0]]}
  # As for noLock, but replica 3 misses A3, so only the lock of replica 2 stops B5. That replica restarts after its vote for A3.
  oneLock:
    - {round: 1..10, leader: replica 0, messages: [NEWVIEW], sides: [[replicas], [twin 0]]}
    - {round: 1..2, sides: [[replicas], [twin 0]]}
    - {round: 3, sides: [[replicas 0..2], [replica 3], [twin 0]]}
    - {round: 4, sides: [[replicas 0..1], [replicas 2..3], [twin 0]]}
    - {round: 5..10, sides: [[replicas 0..1], [replicas 2..3, twin 0]]}
  restart: [{message: VOTE, nth: 3, nodes: replica 2, fault: crash, for: 10 ms}]

cases:
  - {name: twoChainCommit, set: {mutant: twoChainCommit, rounds: $twoChain}, expect: {Agreement: violated}}
  - {name: twoChainCommit-correct, set: {rounds: $twoChain}, expect: {Agreement: holds, Commits: holds}}
  - {name: nonConsecutiveCommit, set: {mutant: nonConsecutiveCommit, rounds: $gap}, expect: {Agreement: violated}}
  - {name: nonConsecutiveCommit-correct, set: {rounds: $gap}, expect: {Agreement: holds, Commits: holds}}
  - {name: noLock, set: {mutant: noLock, rounds: $locked}, expect: {Agreement: violated}}
  - {name: noLock-correct, set: {rounds: $locked}, expect: {Agreement: holds, Commits: holds}}
  - {name: votesTwice, set: {mutant: votesTwice, rounds: $both}, expect: {Agreement: violated}}
  - name: votesTwice-lemmas
    set: {mutant: votesTwice, rounds: $both, properties: [OneVote, OneCertificate]}
    expect: {OneVote: violated, OneCertificate: violated}
  - {name: votesTwice-correct, set: {rounds: $both}, expect: {Agreement: holds, Commits: holds}}
  - {name: forgetsLock, set: {mutant: forgetsLock, rounds: $oneLock, triggers: $restart}, expect: {Agreement: violated}}
  - {name: forgetsLock-correct, set: {rounds: $oneLock, triggers: $restart}, expect: {Agreement: holds, Commits: holds}}
