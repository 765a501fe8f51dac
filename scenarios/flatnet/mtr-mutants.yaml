name: mtr-mutants
about: >-
  Each flaw of the paper alone, and each planted bug, with the property that catches it. The tests run every case again
  without its flaw or bug, and nothing is violated then.
system: flatnet
n: 4
f: 1
parameters: {intents: 3, every: 200 ms, targets: nodes 0..1}
links:
  default: {delay: 10 ms}
duration: 5 s
crypto: ideal

cases:
  # The flaws of the paper.
  - name: propagation
    set: {variant: {propagation: published}, properties: [M5]}
    expect: {M5: violated}
  - name: order
    set: {variant: {order: published}, parameters.together: true, properties: [M6]}
    expect: {M6: violated, Spec:MtorOrder: violated}
  - name: execution
    set: {variant: {execution: published}, parameters.together: true, properties: [M6, M7]}
    expect: {M6: violated, M7: violated, Spec:MtorOrder: violated}
  # The intent of node 4 arrives after the newer one of node 5. No node is faulty, and no message is lost.
  - name: replayGuard
    set:
      variant: {replayGuard: published}
      n: 6
      links.slow: {from: node 4, delay: 300 ms}
      parameters: {origins: nodes 4..5, intents: 1, every: 200 ms}
      liveness: {core: nodes, after: 1 s, within: 3 s}
      delta: 300 ms
      properties: [M3, M4, M4t]
    expect: {M3: presumably-violated, M4: presumably-violated, M4t: violated}
  - name: signatures
    set:
      variant: {signatures: published}
      byzantine: [{nodes: node 3, behaviours: [forgeIntent]}]
      properties: [M9]
    expect: {M9: violated, Spec:MtorOrder: violated}
  - name: reconstruction
    set: {variant: {reconstruction: published}, parameters.audit: 500 ms, properties: [M10]}
    expect: {M10: violated}
  - name: zeroTime
    set:
      variant: {zeroTime: published}
      byzantine: [{nodes: node 3, behaviours: [zeroTime]}]
      links.slow: {from: node 3, to: node 1, delay: 15 ms}
      properties: [M6]
    expect: {M6: violated, Spec:MtorOrder: violated}
  - name: finality
    set:
      variant: {finality: published}
      byzantine: [{nodes: node 3, behaviours: [backdate]}]
      properties: [M2, M7, M12]
    expect: {M2: violated, M7: violated, M12: violated, Spec:MtorOrder: violated}
  - name: equivocation
    set:
      variant: {equivocation: published}
      parameters: {origins: node 3, intents: 1}
      liveness: {core: nodes, after: 1 s, within: 3 s}
      byzantine: [{nodes: node 3, behaviours: [equivocateIntent]}]
      properties: [M8]
    expect: {M8: presumably-violated}

  # Planted bugs.
  - name: skipCertificate
    set:
      mutant: skipCertificate
      byzantine: [{nodes: node 3, behaviours: [forgeCut, {kind: silent, to: nodes 0..1}]}]
      links.slow: {from: node 2, delay: 500 ms}
      parameters.every: 1 s
      properties: [M1]
    expect: {M1: violated, Spec:MtorOrder: violated}
  # A cut in one round of votes. Only node 0 gets them, and the others decide another cut in the next view.
  - name: commitWithoutPrepared
    set:
      mutant: commitWithoutPrepared
      partitions:
        - {from: 0 ms, until: 1 s, sides: [node 1, node 2, node 3]}
        - {from: 130 ms, until: 4 s, kind: one-way, sides: [node 0, nodes 1..3]}
      duration: 15 s
      properties: [M1]
    expect: {M1: violated, Spec:MtorOrder: violated}
  - name: neverPulls
    set:
      mutant: neverPulls
      partitions: [{until: 1 s, sides: [node 3, nodes 0..2]}]
      properties: [M3]
    expect: {M3: presumably-violated}
  - name: keepsAddressSecret
    set:
      mutant: keepsAddressSecret
      n: 5
      parameters: {tunnelled: node 4, tunnelSetup: 100 ms, tunnelLifetime: 1 s, every: 1 s}
      properties: [M4]
    expect: {M4: presumably-violated}
  - name: neverViewChange
    set:
      mutant: neverViewChange
      byzantine: [{nodes: node 0, behaviours: [{kind: censor, of: node 1}]}]
      liveness: {core: nodes, after: 1 s, within: 3 s}
      properties: [M4t]
    expect: {M4t: violated}
  - name: forgetsFired
    set: {mutant: forgetsFired, crashes: [{node: node 1, at: 1 s, restart: 2 s}], properties: [M5]}
    expect: {M5: violated, Spec:MtorOrder: violated}
  # The rivals go round the ring, and meet only at its far side.
  - name: hidesProof
    set:
      mutant: hidesProof
      topology: ring
      byzantine: [{nodes: node 3, behaviours: [equivocateIntent]}]
      n: 6
      parameters.intents: 1
      properties: [M8]
    expect: {M8: presumably-violated}
  - name: skipCutValidation
    set:
      mutant: skipCutValidation
      byzantine: [{nodes: node 0, behaviours: [badCut]}]
      parameters.origins: nodes 1..3
      properties: [M9]
    expect: {M9: violated, Spec:MtorOrder: violated}
  - name: quorumOffByOne
    set:
      mutant: quorumOffByOne
      partitions: [{until: 2 s, sides: [nodes 0..1, nodes 2..3]}]
      duration: 15 s
      properties: [M12]
    expect: {M12: violated, Spec:MtorOrder: violated}
  - name: sendsBeforeDurable
    set:
      mutant: sendsBeforeDurable
      stores.log.delay: 100 ms
      crashes: [{node: node 1, at: 100 ms, restart: 150 ms}]
      properties: [NoFalseConviction]
    expect: {NoFalseConviction: violated, Spec:MtorOrder: violated}
  - name: trustsProof
    set:
      mutant: trustsProof
      byzantine: [{nodes: node 3, behaviours: [forgeProof]}]
      properties: [NoFalseConviction]
    expect: {NoFalseConviction: violated}
  # The first cut has one rival, and comes before the proof's. After its restart, node 1 applies it without a proof.
  - name: quarantinesEarly
    set:
      mutant: quarantinesEarly
      byzantine: [{nodes: node 3, behaviours: [equivocateIntent]}]
      parameters.cut: 1 ms
      crashes: [{node: node 1, at: 1 s, restart: 2 s}]
      properties: [StateAgreement]
    expect: {StateAgreement: violated, Spec:MtorOrder: violated}
  # The primary is convicted for the rivals in its first cut, and goes on proposing intents of its own.
  - name: ignoresQuarantine
    set:
      mutant: ignoresQuarantine
      byzantine: [{nodes: node 0, behaviours: [oddCut]}]
      parameters.intents: 8
      properties: [Quarantine]
    expect: {Quarantine: violated}
  - name: ignoresChain
    set:
      mutant: ignoresChain
      byzantine: [{nodes: node 0, behaviours: [oddCut]}]
      properties: [ChainOrder]
    expect: {ChainOrder: violated, Spec:MtorOrder: violated}
  # Every intent is stable everywhere, but the target fires no effect.
  - name: neverRetriesWrite
    set:
      mutant: neverRetriesWrite
      stores.log.faults: [{kind: unavailable, nodes: node 1, until: 1 s}]
      parameters: {origins: node 0, targets: node 1, effect: irrevocable}
      properties: [M4, NoStall]
    expect: {M4: holds, NoStall: presumably-violated, counters.effects: 0}
  # The clock of node 2 is an hour ahead for one second, in which it signs an intent.
  - name: trustsClock
    set:
      mutant: trustsClock
      clocks: {wrong: {nodes: node 2, skew: 1 h, from: 200 ms}, corrected: {nodes: node 2, from: 1200 ms}}
      properties: [M4]
    expect: {M4: presumably-violated}
  # Node 7 misses 48 intents. Every neighbour then sends it the same cuts, which fills its link.
  - name: pullsFromAll
    set:
      mutant: pullsFromAll
      n: 8
      bandwidth.slow: {nodes: node 7, in: 1 Mbit/s}
      parameters: {origins: node 0, targets: node 7, intents: 80, every: 125 ms, payload: 1000 B}
      partitions: [{from: 1 s, until: 7 s, sides: [node 7, nodes 0..6]}]
      # The system is only slow, so it needs a deadline. A shorter Δ would empty the link's queue.
      liveness: {core: nodes, after: 7 s, within: 7 s}
      delta: 10 min
      duration: 15 s
      properties: [M4t]
    expect: {M4t: violated}
