name: mtr-dup-triangle
about: >-
  Algorithm 3.1 on a triangle. Node 0 sends an intent to both neighbours, and each forwards it to the other, whose log it
  cannot see. As published, both append and apply it twice. The repaired node recognises the second copy.
system: flatnet
n: 3
f: 0
parameters: {origins: node 0, targets: node 2, intents: 1, effect: idempotent}
links:
  default: {delay: 10 ms}
duration: 1 s

check:
  clock: frozen
  timers: {issue: 1, cut: 1}

cases:
  - name: published
    set:
      variant: published
      properties: [M5]
      check.budgets: {duplicate: 0}  # The triangle alone is enough.
      check.expect: {M5: violated, Spec:MtorOrder: violated}
    expect: {M5: violated, counters.stored: 5, counters.effects: 2, Spec:MtorOrder: violated}
  - name: only-this-flaw
    set:
      variant: {propagation: published}
      properties: [M5]
      check.budgets: {duplicate: 0}  # The triangle alone is enough.
      check.expect: {M5: violated}
    expect: {M5: violated, counters.effects: 2}
  - name: repaired
    set:
      check.expect: {M1: holds, M2: holds, M3: holds, M4: holds, M5: holds, M6: holds, M9: holds, M12: holds}
    expect: {M4: holds, M5: holds, counters.pushes: 4, counters.stored: 3, counters.effects: 1}
