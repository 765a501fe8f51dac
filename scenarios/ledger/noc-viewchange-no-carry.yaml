name: noc-viewchange-no-carry
about: >-
  Why a new view proposes again what is prepared. Replica 0 decides the command of client 0 in view 0, and all its
  later messages are lost. The others time out on the command of client 1 and change the view. Two of the three
  VIEWCHANGEs prove that the first command is prepared for slot 1. A primary that ignores them proposes the second
  command for slot 1, and replica 1 decides it: a fork without a Byzantine node. The repaired protocol takes the same
  steps and proposes the first command again.
system: nocturne
n: 4
f: 1

clients:
  count: 2
  load: {rate: 1/s, commands: 1}
links:
  default: {delay: 5 ms}
duration: 20 s

# Each step performs one pending input. Replica 0 is the primary of view 0, replica 1 of view 1; three
# votes decide, and a PREPREPARE counts as its primary's PREPARE. Every vote is logged before it leaves.
schedule:
  # View 0: replica 0 proposes the first command to replicas 1 and 2; replica 3 hears nothing of it.
  - client: {node: client 0}
  - deliver: {type: REQUEST, from: client 0, to: replica 0}
  - stored: {node: replica 0, store: wal}
  - deliver: {type: PREPREPARE, from: replica 0, to: replica 1}
  - deliver: {type: PREPREPARE, from: replica 0, to: replica 2}
  - stored: {node: replica 1, store: wal}
  - stored: {node: replica 2, store: wal}
  # All three have the proposal and two PREPAREs: they are prepared, and log that.
  - deliver: {type: PREPARE, from: replica 1, to: replica 0}
  - deliver: {type: PREPARE, from: replica 2, to: replica 0}
  - deliver: {type: PREPARE, from: replica 2, to: replica 1}
  - deliver: {type: PREPARE, from: replica 1, to: replica 2}
  - stored: {node: replica 0, store: wal}
  - stored: {node: replica 1, store: wal}
  - stored: {node: replica 2, store: wal}
  # Only replica 0 hears the COMMITs of the others. It decides the first command for slot 1.
  - deliver: {type: COMMIT, from: replica 1, to: replica 0}
  - deliver: {type: COMMIT, from: replica 2, to: replica 0}

  # The request of client 1 does not reach the primary; sent again, it reaches the others, who wait for it
  # until they time out, and leave the view.
  - client: {node: client 1}
  - timer: {node: client 1, name: retry}
  - deliver: {type: REQUEST, from: client 1, to: replica 1}
  - deliver: {type: REQUEST, from: client 1, to: replica 2}
  - deliver: {type: REQUEST, from: client 1, to: replica 3}
  - timer: {node: replica 1, name: request}
  - timer: {node: replica 2, name: request}
  - timer: {node: replica 3, name: request}
  - stored: {node: replica 1, store: wal}
  - stored: {node: replica 2, store: wal}
  - stored: {node: replica 3, store: wal}
  # Replica 1 holds three VIEWCHANGEs, its own and that of replica 2 with a certificate for slot 1.
  - deliver: {type: VIEWCHANGE, from: replica 2, to: replica 1}
  - deliver: {type: VIEWCHANGE, from: replica 3, to: replica 1}

  # View 1 begins. The two protocols differ in the batch that replica 1 proposes for slot 1.
  - stored: {node: replica 1, store: wal}
  - deliver: {type: NEWVIEW, from: replica 1, to: replica 2}
  - deliver: {type: NEWVIEW, from: replica 1, to: replica 3}
  - stored: {node: replica 2, store: wal}
  - stored: {node: replica 3, store: wal}
  - stored: {node: replica 1, store: wal}
  - deliver: {type: PREPREPARE, from: replica 1, to: replica 2}
  - deliver: {type: PREPREPARE, from: replica 1, to: replica 3}
  - stored: {node: replica 2, store: wal}
  - stored: {node: replica 3, store: wal}
  - deliver: {type: PREPARE, from: replica 2, to: replica 1}
  - deliver: {type: PREPARE, from: replica 3, to: replica 1}
  - deliver: {type: PREPARE, from: replica 3, to: replica 2}
  # The oldest one on this link is of view 0, and so it is below.
  - deliver: {type: PREPARE, from: replica 2, to: replica 3, nth: 2}
  - stored: {node: replica 1, store: wal}
  - stored: {node: replica 2, store: wal}
  - stored: {node: replica 3, store: wal}
  # Replica 1 decides slot 1, as replica 0 has done before.
  - deliver: {type: COMMIT, from: replica 2, to: replica 1, nth: 2}
  - deliver: {type: COMMIT, from: replica 3, to: replica 1}
  - then: stop

cases:
  # The last step is the fork, the 48th after six starts; the two replicas reach different states with it.
  - name: noPreparedCarry
    set: {mutant: noPreparedCarry}
    expect:
      Agreement: {verdict: violated, steps: at most 54}
      S4: violated
      L1: presumably-violated
      Spec:XavierPBFT: violated
      Spec:EventLedger: violated
  # The lemma fails earlier: at the first vote for the second command.
  - name: noPreparedCarry-lemma
    set: {mutant: noPreparedCarry, properties: [KeepsDecision]}
    expect: {KeepsDecision: violated, Spec:XavierPBFT: violated, Spec:EventLedger: violated}

  # Replica 1 has a second batch in its log then, of the other command, for slot 2. The run goes on by itself:
  # both commands come through, the first one at the slot where replica 0 has it.
  - name: repaired
    set: {schedule.48.then: run}
    expect:
      Agreement: holds
      S1: holds
      S2: holds
      S2f: holds
      S4: holds
      L1: holds
      L2: holds
      Validity: holds
      Integrity: holds
      OutcomeUnique: holds
      Durability: holds
      MonotoneFinality: holds
      completed: 2
