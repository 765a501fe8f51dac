name: mtr-check
about: >-
  Small clusters for `nocturne check`, which explores every order of their messages. The flaws of the paper have
  counterexamples, and the repaired nodes have none. `run` only samples the clusters, without flaws or faults.
  The flaw `propagation` is in mtr-dup-triangle. The flaw `zeroTime` needs clocks, so only mtr-mutants shows it.
system: flatnet
n: 3
f: 0
parameters: {origins: node 1, targets: node 1, intents: 1, effect: irrevocable}
links:
  default: {delay: 10 ms}
duration: 1 s
crypto: ideal

let:
  # Two correct origins on two nodes. Their first intents have equal timestamps.
  pair: {intents: 1, targets: node 1, effect: irrevocable}

check:
  clock: frozen
  timers: {issue: 1, cut: 1}

cases:
  - name: two-origins
    set:
      n: 2
      parameters: $pair
      check.timers: {issue: 1, cut: 2}
      check.budgets: {duplicate: 0}  # After a duplicate, M4 needs a resend.
      check.expect: {M1: holds, M2: holds, M3: holds, M4: holds, M5: holds, M6: holds, M7: holds, M9: holds, M12: holds}
  - name: order
    set:
      n: 2
      parameters: $pair
      check.with: {variant: {order: published}, properties: [M6]}
      check.expect: {M6: violated, Spec:MtorOrder: violated}
  - name: execution
    set:
      n: 2
      parameters: $pair
      check.with: {variant: {execution: published}, properties: [M7]}
      check.expect: {M7: violated, Spec:MtorOrder: violated}
  - name: finality
    set:
      n: 2
      parameters: $pair
      check.with: {variant: {finality: published}, properties: [M2]}
      check.expect: {M2: violated, Spec:MtorOrder: violated}

  # One origin sends two intents, and the network swaps them.
  - name: two-intents
    set:
      n: 2
      parameters.intents: 2
      check.timers: {issue: 2, cut: 2}
      check.heals: true
      check.expect: {M3: holds, M4: holds, NoStall: holds}
  - name: replayGuard
    set:
      n: 2
      parameters.intents: 2
      check.timers: {issue: 2, cut: 2}
      # The refused intent is pulled again and again, and refused each time.
      check.heals: true
      check.with: {variant: {replayGuard: published}, properties: [M3]}
      check.expect: {M3: violated}

  # The target crashes once, at any step.
  - name: restart
    set:
      n: 2
      parameters.audit: 100 ms
      check.timers: {issue: 1, cut: 1, audit: 1}
      check.crashing: node 1
      check.heals: true
      check.budgets: {crash: 1, restart: 1}
      check.expect: {M2: holds, M5: holds, M7: holds, M10: holds}
  - name: reconstruction
    set:
      n: 2
      parameters.audit: 100 ms
      check.timers: {issue: 1, cut: 1, audit: 1}
      check.with: {variant: {reconstruction: published}, properties: [M10]}
      check.expect: {M10: violated}

  # Node 2 is Byzantine, and outside the committee. It sends rival intents, one at time 0, and forgeries in node 0's name.
  - name: byzantine-origin
    set:
      unsafe: true
      check.timers: {cut: 1}
      check.byzantine: {nodes: node 2, closure: {types: [PUSH, PROOF, CUTS], perTypeViewSlot: 1, slots: 1, values: 2, relay: false}}
      # No correct node issues an intent here, so any intent in the name of one would violate M9.
      check.expect: {M1: holds, M2: holds, M6: holds, M8: holds, M9: vacuous, NoFalseConviction: holds}
  - name: signatures
    set:
      unsafe: true
      check.byzantine: {nodes: node 2, closure: {types: [PUSH], slots: 2, values: 2}}
      check.with: {variant: {signatures: published}, properties: [M9]}
      check.expect: {M9: violated, Spec:MtorOrder: violated}
  - name: equivocation
    set:
      unsafe: true
      check.timers: {cut: 1}
      check.heals: true
      check.byzantine: {nodes: node 2, closure: {types: [PUSH], perTypeViewSlot: 1, slots: 1, values: 2, relay: false}}
      check.with: {variant: {equivocation: published}, properties: [M8]}
      check.expect: {M8: violated}

  # The primary of a committee is Byzantine. The fourth member is left out; the quorum is still 3.
  # The backups are not neighbours, so that each must decide for itself.
  - name: byzantine-primary
    set:
      check.with: {f: 1, quorum: 3, topology: tree, unsafe: true, properties: [M1, M6, M12]}
      check.timers: 0
      check.views: 1
      check.byzantine: {nodes: node 0, closure: {types: [PREPREPARE, COMMIT], perTypeViewSlot: 1, slots: 1, values: 2, relay: false}}
      check.expect: {M1: holds, M6: holds, M12: holds}
  - name: quorumOffByOne
    set:
      check.with: {f: 1, quorum: 3, topology: tree, unsafe: true, mutant: quorumOffByOne, properties: [M1]}
      check.timers: 0
      check.views: 1
      check.byzantine: {nodes: node 0, closure: {types: [PREPREPARE, COMMIT], perTypeViewSlot: 1, slots: 1, values: 2, relay: false}}
      check.expect: {M1: violated, Spec:MtorOrder: violated}
