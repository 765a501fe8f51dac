name: noc-l1-finality
about: >-
  Three readings of L1. The paper's formula is G F (submitted -> finalized). If a submission is a momentary event, a
  ledger that finalises nothing satisfies it. If it stays true, a ledger that rightly rejects an event violates it. The
  repaired L1 demands an event or a receipt, and is the only reading that is right in all cases.
system: nocturne
n: 4
crypto: ideal

clients:
  count: 2
  load: {rate: 2/s, commands: 3, together: true}
links:
  default: {delay: {uniform: [4 ms, 6 ms]}}
stores:
  ledger: {delay: 20 ms}
duration: 10 s
properties: [L1, L1_pub_transient, L1_pub_latched]

cases:
  - name: published-no-fault
    set: {variant: published}
    expect: {L1: holds, completed: 6}

  - name: published-never-finalises
    set:
      variant: published
      mutant: neverFinalises
      # The client retries for ever. The load must end, or the limit on commands would cut every run.
      check:
        with: {n: 1, clients.load: {model: closed, commands: 1}}
        clock: frozen
        timers: {finalise: 1}
        heals: true
        expect: {L1: violated, L1_pub_latched: violated}
    expect: {L1: presumably-violated, L1_pub_latched: presumably-violated, completed: 0}

  # Both clients ask one gateway for the same sequence number, three times. One of them gets a receipt each time.
  - name: published-conflicting-submissions
    set: {variant: published, n: 1, parameters.sharedSession: true}
    expect: {L1: holds, L1_pub_latched: presumably-violated, completed: 3, rejected: 3}

  - name: repaired-no-fault
    expect: {L1: holds, completed: 6}

  # The primary is down, and the planted bug keeps the view.
  - name: repaired-never-finalises
    set: {mutant: neverViewChange, crashes: [{node: replica 0, at: 0 s}]}
    expect: {L1: presumably-violated, L1_pub_latched: presumably-violated, completed: 0, Spec:XavierPBFT: vacuous}

# L1_pub_transient has no expectation in any case, so it must never be violated.
