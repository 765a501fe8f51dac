name: signed-vote
about: >-
  Four replicas vote on the proposal of a leader that equivocates. If each votes once, they agree. If each votes
  for every proposal, two of them can decide different values.
system: signed-vote
n: 4
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
byzantine:
  - {nodes: replica 0, behaviours: [equivocate]}
seeds: 1..200

formulas:
  Agreement: "G (count v: decided(value: v) <= 1)"

# `check` tries every order of messages, while replica 0 sends anything that it can sign to anyone.
check:
  with: {byzantine: []}
  timers: 1  # How often timers may fire at each node, once the protocol has some.
  byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 2}}

cases:
  - name: correct
    set: {check.expect: {Agreement: holds}}
    expect: {Agreement: holds}
  - name: broken
    # With `--spec`, VoteOnce.tla rejects a replica's second vote, before any fork.
    set: {parameters.votesOnce: false, check.expect: {Agreement: violated, Spec:VoteOnce: violated}}
    expect: {Agreement: violated, Spec:VoteOnce: violated}
