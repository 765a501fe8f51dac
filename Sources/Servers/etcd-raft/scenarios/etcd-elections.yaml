name: etcd-elections
about: >-
  Two of three replicas of etcd's Raft each start one election, at any moment. The winners replicate their first entry.
system: etcd-raft
n: 3
parameters: {candidates: 2, preVote: false, checkQuorum: false}

formulas:
  ElectionSafety: "forall t: G (count r: elected(term: t, replica: r) <= 1)"
  LogMatching: "forall i, t: G (count p: logged(index: i, term: t, prefix: p) <= 1)"
  StateMachineSafety: "forall i: G (count e: applied(index: i, entry: e) <= 1)"

check:
  commands: 0
  timers: {election: 1}
  budgets: {duplicate: 0}

cases:
  - name: two-elections
    set: {check.expect: {ElectionSafety: holds, LogMatching: holds, StateMachineSafety: holds}}
  - name: send-before-persisting
    # A replica votes, crashes before the vote is durable, and votes again in the same term.
    set:
      parameters.sendBeforePersisting: true
      check.budgets: {crash: 1, restart: 1, duplicate: 0}
      check.crashing: replicas
      check.expect: {ElectionSafety: violated}
      properties: [ElectionSafety]
