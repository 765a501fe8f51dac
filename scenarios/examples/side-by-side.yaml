name: side-by-side
about: >-
  PBFT, chained HotStuff and Tendermint, each with four replicas in Virginia, Oregon, Ireland and Tokyo, and a client in Virginia.
  All have the same load, batch size, timeout, store delay and signature costs. In half of the cases replica 0, the first leader,
  crashes for good. HotStuff keeps its leader until it fails, as PBFT does.
system: replicated-counter
n: 4
regions:
  replicas: [us-east-1, us-west-2, eu-west-1, ap-northeast-1]
  clients: us-east-1
  jitter: false
clients: {lanes: 2000, load: {pattern: poisson, rate: $rate, rest: 4 s}}
stores:
  wal: {delay: 1 ms}
cores: 4
crypto: ideal
properties: [Agreement]
duration: 10 s
seeds: 1..3

let:
  rate: 20/s
  crash: [{node: replica 0, at: 2 s}]
  sign: 20 us
  verify: 60 us
  pbft: {batch: 16, requestTimeout: 500 ms, askAll: true, retry: 2 s}
  pbftCosts: {sign.pp: $sign, sign.p: $sign, sign.c: $sign, verify.pp: $verify, verify.p: $verify, verify.c: $verify}
  hotstuff: {batch: 16, timeout: 500 ms, tenure: 1M, batchWait: 0 ms, retry: 2 s}
  hotstuffCosts: {sign.block: $sign, sign.vote: $sign, verify.block: $verify, verify.vote: $verify}
  tendermint: {batch: 16, timeout: 500 ms, askAll: true, retry: 2 s}
  tendermintCosts: {sign.proposal: $sign, sign.vote: $sign, verify.proposal: $verify, verify.vote: $verify}

sweep:
  rate: [20/s, 50/s, 120/s]

# The expected latencies are sums of half round trips, in ms. A client needs two replies, and the second comes from Oregon.
# Signatures add 0.08 ms at each replica on the way.
cases:
  # Client to Virginia 2.8, to Oregon 32.2, to Tokyo 49.1, back to Oregon 49.3, to the client 32.0, and three writes: 168.4.
  - name: PBFT
    set: {parameters: $pbft, costs: $pbftCosts, stores.ledger.delay: 0 ms}
    expect: {reply.min: 168.6 ms +- 0.1 ms}
  # Client to Virginia 2.8, three views of 69.7 (Ireland and back) plus a write each, to Oregon 32.2, to the client 32.0: 279.1.
  # A request also waits for the next block, for up to one view.
  - name: HotStuff
    set: {system: hotstuff, parameters: $hotstuff, costs: $hotstuffCosts}
    expect: {reply.min: 282 ms +- 3 ms}
  # The same path as PBFT's, if Virginia proposes at once. But the proposer rotates, and heights do not overlap.
  # A replica also verifies its own three messages, which adds 0.2 ms.
  - name: Tendermint
    set: {system: tendermint, parameters: $tendermint, costs: $tendermintCosts}
    expect: {reply.min: 168.8 ms +- 0.1 ms}
  - {name: PBFT-crash, set: {parameters: $pbft, costs: $pbftCosts, stores.ledger.delay: 0 ms, crashes: $crash}}
  - {name: HotStuff-crash, set: {system: hotstuff, parameters: $hotstuff, costs: $hotstuffCosts, crashes: $crash}}
  # The crashed replica stays the first proposer of every fourth height, so a backlog can remain.
  - name: Tendermint-crash
    set: {system: tendermint, parameters: $tendermint, costs: $tendermintCosts, crashes: $crash, expect.censored: off}
    expect: {completed: above 60}

expect: {Agreement: holds, censored: 0}
