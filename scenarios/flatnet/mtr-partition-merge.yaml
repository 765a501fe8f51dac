name: mtr-partition-merge
about: >-
  The paper promises local consensus in each side of a partition, and a deterministic merge (FLATNET 4.2). Seven nodes are
  split for 30 s. As published, both sides fire irrevocable effects without a quorum, and the replay guard then refuses the
  other side's intents. Repaired, only a side with a quorum of five makes cuts. The other stays tentative, and all merge.
system: flatnet
n: 7
f: 2
parameters: {intents: 6, every: 5 s, start: 1500 ms, effect: irrevocable, summary: 1 s, audit: 4 s}
links:
  default: {delay: {uniform: [5 ms, 20 ms]}}
partitions:
  - {from: 1 s, until: 31 s, sides: [nodes 0..4, nodes 5..6]}
duration: 60 s
crypto: ideal
seeds: 1..5

cases:
  - name: published
    set: {variant: published, properties: [M3, M4, M7, M12]}
    expect:
      M3: presumably-violated
      M4: presumably-violated
      M7: violated
      M12: violated
      Spec:MtorOrder: violated
      counters.refused-as-old: above 0
  # Without the guard the sets merge. But the merge rewrites logs whose effects have fired.
  - name: published-without-guard
    set:
      variant: {default: published, replayGuard: repaired, propagation: repaired}
      properties: [M2, M3, M6]
    expect: {M2: violated, M3: holds, M6: violated, Spec:MtorOrder: violated}
  - name: five-and-two
    set:
      formulas:
        MajorityCuts: "F exists t: (cut(node: 4, at: t) & t > 20000000 & t < 31000000)"
        MinorityWaits: "forall v, t: G (cut(node: v, at: t) & v >= 5 -> t >= 31000000)"
        MinorityIsTentative: "F exists s, x, t: (read(node: 6, stable: s, tentative: x, at: t) & s != x & t < 31000000)"
        Merged: "forall s, x, t: G (read(stable: s, tentative: x, at: t) & t > 50000000 -> s = x)"
    expect:
      {M3: holds, M4: holds, M6: holds, M7: holds, M12: holds, MajorityCuts: holds, MinorityWaits: holds,
      MinorityIsTentative: holds, Merged: holds, counters.effects: 42, gauges.tentative.last: 0}
  - name: four-and-three
    set:
      partitions.0.sides: [nodes 0..3, nodes 4..6]
      formulas:
        AllWait: "forall t: G (cut(at: t) -> t >= 31000000)"
    expect: {M3: holds, M4: holds, M6: holds, M7: holds, M12: holds, AllWait: holds, counters.effects: 42}
  # A tunnel that changes its address cuts its node off, until the neighbours have the new one.
  - name: tunnels
    set:
      f: 1
      partitions: []
      topology: ring
      parameters.tunnelled: nodes 4..6
      parameters.tunnelLifetime: 10 s
      duration: 50 s
    # Each of three nodes opens a tunnel at 3, 16, 29 and 42 s.
    expect: {M3: holds, M4: holds, counters.tunnels: 12, counters.misaddressed: above 0, counters.effects: 42}
  # The paper's logarithmic depth needs a tree (3.2). The loss of one inner node splits it, and no repair helps.
  - name: tree-loses-a-node
    set:
      f: 0
      topology: {kind: tree, degree: 2}
      partitions: []
      crashes: [{node: node 1, at: 1 s}]
      liveness: {core: [node 0, nodes 2..6], after: 2 s, within: 20 s}
      properties: [M4t]
    expect: {M4t: violated}
