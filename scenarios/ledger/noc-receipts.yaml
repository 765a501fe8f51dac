name: noc-receipts
about: >-
  Every command of a correct client has one outcome, an event or a receipt, despite faults. The primary crashes with
  commands in flight. The primary forges outcomes and ignores a client. Duplicate requests arrive after the checkpoint
  that forgot them. A client sends a thousand unauthenticated requests a second. Receipts for those would fill the
  ledger, so each replica counts them in one signed summary per interval. In the published design, one gateway
  signs each receipt alone.
system: nocturne
n: 4
f: 1
crypto: ideal

let:
  oneLane: {count: 2, load: {rate: 2/s, commands: 3, together: true}}
  cleanLinks: {default: {delay: {uniform: [1 ms, 5 ms]}}}
  ledgerOnly: {ledger: {delay: 20 ms}}

# The clients violate the protocol: each sends two commands at a time in one lane. The links reorder some. A command
# that arrives out of order gets a receipt, as do all later ones in its lane. Corrupted requests are refused and retried.
clients:
  count: 2
  lanes: 4
  load: {pattern: burst, burst: 8, rate: 2/s, commands: 24}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
  requests: {from: clients, to: replicas, corrupt: 20 %, reorder: {chance: 5 %, by: 10 ms}}
stores:
  wal: {delay: 1 ms}
  ledger: {delay: 20 ms}
parameters: {perLane: 2, window: 4, checkpoint: 2, batch: 4, summary: 1 s}
duration: 20 s

cases:
  - {name: all-correct}

  - name: primary-crashes
    set: {crashes: [{node: replica 0, at: 510 ms, restart: 4 s}]}

  # Clients keep their rule here. A replica sets a timer only for the next command of a lane, so a command out of turn
  # may wait for ever if the primary ignores it.
  - name: byzantine-primary
    set:
      clients.lanes: 8
      parameters.perLane: 1
      byzantine:
        - nodes: replica 0
          behaviours: [forgeReceipt, {kind: censor, of: client 0}, reorderBatch]
    expect:
      faults.forgeReceipt.effective: above 0
      faults.censor.effective: above 0
      faults.reorderBatch.effective: above 0
      rejected: 0

  # Every second request comes twice, the copy up to five seconds later: checkpoints have raised the floors of the
  # lanes by then, and a copy has no second outcome.
  - name: copies-after-pruning
    set:
      links.requests:
        {from: clients, to: replicas, delay: {empirical: [1 ms, 1 ms, 5 s]}, duplicate: 50 %, corrupt: 20 %}
    expect: {messages.duplicated: above 0}

  - name: flood
    set:
      clients.count: 3
      byzantine: [{nodes: client 2, behaviours: [{kind: spamRequests, every: 1 ms}], until: 2 s}]
    expect: {faults.spamRequests.effective: at least 1000}

  - name: all-at-once
    set:
      clients.count: 3
      clients.lanes: 8
      parameters.perLane: 1
      crashes: [{node: replica 0, at: 510 ms, restart: 4 s}]
      links.requests.duplicate: 50 %
      byzantine:
        - {nodes: replica 1, behaviours: [forgeReceipt, {kind: censor, of: client 0}]}
        - {nodes: client 2, behaviours: [{kind: spamRequests, every: 1 ms}], until: 1 s}
    expect: {rejected: 0}

  # Both clients ask one gateway for the same sequence number, three times.
  - name: published-conflicts
    set:
      variant: published
      clients: $oneLane
      links: $cleanLinks
      stores: $ledgerOnly
      expect: {}
      n: 1
      f: 0
      parameters: {sharedSession: true}
    expect: {OutcomeUnique: holds, ReceiptComplete: holds, completed: 3, rejected: 3}

  - name: published-forged-receipt
    set:
      variant: published
      clients: $oneLane
      links: $cleanLinks
      stores: $ledgerOnly
      expect: {}
      parameters: {}
      byzantine: [{nodes: replica 0, behaviours: [forgeReceipt]}]
      properties: [OutcomeUnique]
    expect: {OutcomeUnique: violated}

  # No node is Byzantine. A retry of a committed event gets DUPLICATE_SEQ, and then the event becomes final.
  - name: published-retransmission
    set:
      variant: published
      clients: $oneLane
      links: $cleanLinks
      stores: $ledgerOnly
      expect: {}
      parameters: {retransmission: new, retry: 60 ms}
    expect: {OutcomeUnique: violated}

  # None of the paper's three reasons fits a request that a halted gateway blocks.
  - name: published-halted
    set:
      variant: published
      clients: $oneLane
      links: $cleanLinks
      stores: $ledgerOnly
      expect: {}
      parameters: {}
      byzantine: [{nodes: replica 3, behaviours: [falseHalt, {kind: silent, to: clients}]}]
      properties: [ReceiptComplete]
    expect: {ReceiptComplete: presumably-violated}

  # About 300 requests without a signature. Each costs each of the four gateways a write and a signature.
  - name: published-flood
    set:
      variant: published
      clients: $oneLane
      links: $cleanLinks
      stores: $ledgerOnly
      expect: {}
      parameters: {}
      byzantine: [{nodes: client 1, behaviours: [{kind: spamRequests, every: 1 ms}], until: 300 ms}]
    expect: {crypto.signs: at least 1000}

expect:
  OutcomeUnique: holds
  ReceiptComplete: holds
  SummaryRate: holds
  Integrity: holds
  Validity: holds
  L1: holds
  # Many commands end as events, and many as receipts.
  completed: at least 10
  rejected: at least 1
