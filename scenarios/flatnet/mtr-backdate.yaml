name: mtr-backdate
about: >-
  The paper orders intents by their timestamps, and calls that Byzantine fault-tolerant and the logs immutable (FLATNET
  2.3, 4.2, 4.3). One Byzantine origin of four dates its intents in the past, in the future or at zero, or signs rivals.
  As published, histories change and states differ. With certified cuts, a late intent only enters a later cut.
system: flatnet
n: 4
f: 1
let:
  attack: backdate
  stream: {origins: node 0, targets: node 1, intents: 20, every: 100 ms, summary: 10 s}
  detour: {default: {delay: 250 ms}, direct: {from: node 0, delay: 10 ms}}
parameters: {intents: 3, every: 200 ms, audit: 300 ms, targets: nodes 0..1}
links:
  default: {delay: {uniform: [5 ms, 20 ms]}}
byzantine:
  - {nodes: node 3, behaviours: [$attack]}
duration: 3 s
seeds: 1..10

cases:
  # The code of appendix A. It has no replay guard, which would refuse the late intent and many correct ones.
  - name: published-backdate
    set: {variant: {default: published, replayGuard: repaired, propagation: repaired}, properties: [M2, M7, M12]}
    expect: {M2: violated, M7: violated, M12: violated, Spec:MtorOrder: violated}
  # One intent from the future makes the replay guard refuse all later ones.
  - name: published-future-date
    set: {variant: published, attack: futureDate, properties: [M4]}
    expect: {M4: presumably-violated, counters.refused-as-old: above 0, Spec:MtorOrder: violated}
  # Correct nodes suffice: each has its own intent first.
  - name: published-equal-times
    set:
      variant: {default: published, propagation: repaired}
      byzantine: []
      parameters.together: true
      properties: [M6]
    expect: {M6: violated, Spec:MtorOrder: violated}
  # Three correct nodes store all 12 intents.
  - name: backdate
    expect:
      {M1: holds, M2: holds, M3: holds, M4: holds, M5: holds, M6: holds, M7: holds, M9: holds, M10: holds, M12: holds,
      faults.backdate.effective: above 0, counters.stored: 3 * 12}
  # The intents of node 3 wait for their time, which comes after the end.
  - name: future-date
    set: {attack: futureDate}
    expect:
      {M1: holds, M2: holds, M3: holds, M4: holds, M5: holds, M6: holds, M7: holds, M9: holds, M10: holds, M12: holds,
      faults.futureDate.effective: above 0, counters.stored: 3 * 9}
  # Nobody stores the first intent of node 3, so its others have a gap before them.
  - name: zero-time
    set: {attack: zeroTime}
    expect:
      {M1: holds, M2: holds, M3: holds, M4: holds, M5: holds, M6: holds, M7: holds, M9: holds, M10: holds, M12: holds,
      faults.zeroTime.effective: above 0, counters.stored: 3 * 9}
  - name: equal-times
    set: {byzantine: [], parameters.together: true}
    expect:
      {M1: holds, M2: holds, M3: holds, M4: holds, M5: holds, M6: holds, M7: holds, M9: holds, M10: holds, M12: holds,
      counters.stored: 4 * 12}
  - name: equivocate
    set: {attack: equivocateIntent}
    expect:
      {M1: holds, M2: holds, M3: holds, M4: holds, M5: holds, M6: holds, M7: holds, M9: holds, M10: holds, M12: holds,
      M8: holds, NoFalseConviction: holds, counters.convictions: 3}

  # Node 0 sends intents until the end. The copies that its peers forward arrive after newer intents, like replays.
  - name: published-old-copies
    set:
      variant: published
      byzantine: []
      parameters: $stream
      links: $detour
      duration: 1 s
      properties: [M5]
    expect: {M5: holds, Spec:MtorOrder: violated}
  - name: published-old-copies-without-guard
    set:
      variant: {default: published, replayGuard: repaired}
      byzantine: []
      parameters: $stream
      links: $detour
      duration: 1 s
      properties: [M5]
    expect: {M5: violated, Spec:MtorOrder: violated}
