name: three-phase-forks
about: >-
  If two quorums share only Byzantine replicas, one slot is decided twice, and 'check' finds the shortest such run.
  Each side goes through proposal, votes and commits by itself. Byzantine replicas send whatever they can construct,
  or the leader runs as twins, one for each side, which a simulation can replay. If quorums share an honest replica,
  there is no fork.
system: three-phase
unsafe: true
parameters: {slots: 1, payload: 8 B, payloads: 2}
links:
  default: {delay: 5 ms}
duration: 1 s
check:
  network: bag

cases:
  # Two of four are Byzantine, and quorums of three share two.
  - name: two-of-four
    set:
      n: 4
      f: 1
      quorum: 3
      check.byzantine: {nodes: [replica 0, replica 1]}
      # Each side hears a proposal, a PREPARE and two COMMITs of the Byzantine nodes.
      check.expect: {Agreement: {verdict: violated, steps: 8}}
  # One of three is Byzantine, and quorums of two share one.
  - name: one-of-three
    set:
      n: 3
      f: 0
      quorum: 2
      byzantine: [{nodes: replica 0, behaviours: [{kind: twins, side: [replica 2]}]}]
      # Each side: the proposal, the other one's PREPARE, and the COMMIT that it answers with.
      check.expect: {Agreement: {verdict: violated, steps: 6}}
  # One of five is Byzantine, and quorums of three share one: 407,077 states with '--reduce por'.
  - name: one-of-five
    set:
      n: 5
      f: 1
      quorum: 3
      check.byzantine: {nodes: replica 0}
      check.symmetry: [replicas 1..4]
      check.reduce: por
      check.budgets: {duplicate: 0}
      # Each side has two honest replicas. The one that decides hears a proposal, a PREPARE of the Byzantine node, and the COMMITs
      # of the Byzantine node and the other one, who has heard a proposal and a PREPARE.
      check.expect: {Agreement: {verdict: violated, steps: 12}}
  # The same with a leader that runs as twins, which a simulation replays: 255,942 states with '--reduce por'.
  - name: twin-of-five
    set:
      n: 5
      f: 1
      quorum: 3
      byzantine: [{nodes: replica 0, behaviours: [{kind: twins, side: [replica 3, replica 4]}]}]
      check.reduce: por
      check.budgets: {duplicate: 0}
      # A twin runs honest code, so it must first receive votes that a forging node would not need.
      check.expect: {Agreement: {verdict: violated, steps: 16}}
  # One of four is Byzantine, and quorums of three share an honest one: 417,623 states, and no fork;
  # 13,807 states with '--reduce por', and 70,228 with '--reduce symmetry'.
  - name: three-votes-of-four
    set:
      n: 4
      f: 1
      quorum: 3
      unsafe: false
      check.byzantine: {nodes: replica 0}
      check.symmetry: [replicas 1..3]
      check.budgets: {duplicate: 0}
      check.expect: {Agreement: holds}

expect:
  Agreement: [holds, violated, vacuous]
