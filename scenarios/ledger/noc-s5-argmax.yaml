name: noc-s5-argmax
about: >-
  Xavier chooses among candidates in one place: a new view takes, for each slot, the batch that was prepared in the
  highest view, and the lowest digest breaks a tie. Here two clients contend, and partitions leave different batches
  prepared for slot 1. The formulas deny this, so their violation is a witness that there was a real choice.
  Links take 10 ms: requests arrive at 10 ms, PREPREPAREs at 20 ms and PREPAREs at 30 ms. At 560 ms the backups time out.
  The paper's Xavier takes the best of the states that a gateway happens to have. It can panic, and it discards final
  events.
system: nocturne
n: 4
f: 1

clients:
  count: 2
  load: {rate: 1/s, commands: 2, together: true}
  lanes: 2
links:
  default: {delay: 10 ms}
stores:
  wal: {delay: 0 ms}
parameters: {retry: 50 ms, resend: 10 s}
duration: 30 s
properties: [S5, I3, Agreement, S1, L1, NoChoice, NoTie]

formulas:
  NoChoice: "forall r, v, k: G (count b: candidate(replica: r, view: v, slot: k, batch: b) <= 1)"
  NoTie: "forall r, v, k, u: G (count b: candidate(replica: r, view: v, slot: k, batch: b, utility: u) <= 1)"

let:
  # Replica 0 alone prepares the first client's command in view 0, and is cut off. In view 1 the others prepare another
  # batch, and only replica 3 decides it before it is cut off. Replicas 0 to 2 then bring both batches to view 2.
  twoViews:
    - {from: 15 ms, until: 25 ms, sides: [replica 1, replica 2, replica 3]}
    - {from: 25 ms, until: 950 ms, sides: [replica 0, [replicas 1..3, clients]]}
    - {from: 585 ms, until: 595 ms, sides: [replica 1, replica 2]}
    - {from: 605 ms, until: 5 s, sides: [replica 3, [replicas 0..2, clients]]}
  # A tie needs quorums that share no correct replica. The primary of three replicas equivocates, so each backup
  # prepares another batch in view 0. Then the primary crashes before it sends a COMMIT.
  equivocation: [{nodes: replica 0, behaviours: [{kind: equivocatePrePrepare, side: replica 2}]}]

cases:
  - name: highest-view
    set: {partitions: $twoViews}
    expect: {NoChoice: violated, NoTie: holds}
  # All replicas make the same wrong choice, so I3 holds. They overrule the decision of replica 3.
  - name: carriesLowestView
    set: {partitions: $twoViews, mutant: carriesLowestView}
    expect:
      {NoChoice: violated, NoTie: holds, S5: violated, Agreement: violated, S1: violated,
       Spec:XavierPBFT: violated, Spec:EventLedger: violated}
  # Replica 0 chooses differently, and rejects the NEWVIEW.
  - name: prefersOwnBatch
    set: {partitions: $twoViews, mutant: prefersOwnBatch}
    expect: {NoChoice: violated, NoTie: holds, S5: violated, I3: violated}
  # A batch's digest covers its signatures, so the winner of the tie depends on the crypto mode.
  - name: tie
    set: {n: 3, f: 0, quorum: 2, unsafe: true, byzantine: $equivocation, crashes: [{node: replica 0, at: 15 ms}]}
    expect: {NoChoice: violated, NoTie: violated}
  # Each backup rejects the other's NEWVIEW, so no view begins any more.
  - name: tie-prefersOwnBatch
    set:
      n: 3
      f: 0
      quorum: 2
      unsafe: true
      byzantine: $equivocation
      crashes: [{node: replica 0, at: 15 ms}]
      mutant: prefersOwnBatch
    expect:
      NoChoice: violated
      NoTie: violated
      S5: violated
      I3: violated
      L1: presumably-violated
      Agreement: vacuous
      S1: vacuous

  - name: published-no-fault
    set:
      variant: published
      clients: {count: 3, load: {commands: 1, together: true}}
      stores: {ledger: {delay: 20 ms}}
      parameters: {}
      duration: 3500 ms
      formulas: off
      properties: off
      expect: {}
    expect: {S5: holds, NoPanic: holds, Durability: holds}

  # Three gateways finalise one event each while they are apart, and their states tie. The paper's formula demands the
  # lower hash of each pair, which no choice satisfies. The two other events are lost.
  - name: published-three-tied
    set:
      variant: published
      clients: {count: 3, load: {commands: 1, together: true}}
      stores: {ledger: {delay: 20 ms}}
      parameters: {}
      duration: 3500 ms
      formulas: off
      expect: {}
      partitions: [{until: 500 ms, sides: [replica 0, replica 1, replicas 2..3]}]
      properties: [S5, S5_pub, Durability]
    expect: {S5: holds, S5_pub: violated, Durability: violated}

  - name: published-highest-hash
    set:
      variant: published
      clients: {count: 3, load: {commands: 1, together: true}}
      stores: {ledger: {delay: 20 ms}}
      parameters: {}
      duration: 3500 ms
      formulas: off
      expect: {}
      mutant: highestHash
      partitions: [{until: 500 ms, sides: [replica 0, replica 1, replicas 2..3]}]
      properties: [S5]
    expect: {S5: violated}

  - name: published-no-candidate
    set:
      variant: published
      clients: {count: 3, load: {commands: 1, together: true}}
      stores: {ledger: {delay: 20 ms}}
      duration: 3500 ms
      formulas: off
      expect: {}
      parameters: {ownCandidate: false}
      partitions: [{sides: [replicas 0..2, replica 3]}]
      properties: [NoPanic]
    expect: {NoPanic: violated}

  # The only candidate of gateway 0 has the utility NaN.
  - name: published-not-a-number
    set:
      variant: published
      clients: {count: 3, load: {commands: 1, together: true}}
      stores: {ledger: {delay: 20 ms}}
      duration: 3500 ms
      formulas: off
      expect: {}
      parameters: {ownCandidate: false, utility: reported}
      partitions: [{sides: [replica 0, replicas 1..2]}]
      byzantine: [{nodes: replica 3, behaviours: [{kind: forgeUtility, nan: true}]}]
      properties: [NoPanic]
    expect: {NoPanic: violated}

  # An empty state with the greatest utility wins, unless gateways compute the utility themselves.
  - name: published-reported-utility
    set:
      variant: published
      clients: {count: 3, load: {commands: 1, together: true}}
      stores: {ledger: {delay: 20 ms}}
      duration: 3500 ms
      formulas: off
      properties: off
      expect: {}
      parameters: {utility: reported}
      byzantine: [{nodes: replica 3, behaviours: [forgeUtility]}]
    expect: {S5: holds, Durability: violated}
  - name: published-verified-utility
    set:
      variant: published
      clients: {count: 3, load: {commands: 1, together: true}}
      stores: {ledger: {delay: 20 ms}}
      parameters: {}
      duration: 3500 ms
      formulas: off
      properties: off
      expect: {}
      byzantine: [{nodes: replica 3, behaviours: [forgeUtility]}]
    expect: {S5: holds, Durability: holds}

expect:
  S5: holds
  I3: holds
  Agreement: holds
  S1: holds
  L1: holds
