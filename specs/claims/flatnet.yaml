# The claims and flaws of the paper "MTOR FLATNET", in our words. Sources/Guides/ShippedSystems.md explains the fields.
paper: MTOR FLATNET

claims:
  MTR-001:
    section: abstract, 9
    claim: Intents, the operations of clients, are routed without state.
    flaws: [FM-09]
    nearest: The paper does not define stateless. We demand that some node on the route keeps no copy.
    note: Section 3.1 gives every node the whole log. All three nodes store the one intent, and so do all 256 of 'mtr-complexity'.
    repaired:
      predicted: refuted
      run mtr-dup-triangle repaired: counters.stored below 3
  MTR-002:
    section: abstract, theorem 2.1
    claim: Intents form a non-commutative ring.
    flaws: [FM-01]
    headline: intents form a ring
    note: No intent undoes another, the null intent does not absorb, and one distributive law fails.
    published:
      predicted: refuted
      run mtr-algebra min: [SumHasInverses, NullAbsorbs, LeftDistributes]
      spec MCMtorAlgebra_published_SumInverse: SumInverse
  MTR-003:
    section: B.1
    claim: Composition is associative for intents in the order of their timestamps.
    flaws: [FM-01]
    nearest: The paper gives a composition no timestamp. We give it the earlier one. With the later one, the law fails even in order.
    published:
      predicted: holds
      run mtr-algebra min: AssociatesInOrder
      spec MCMtorAlgebra_published: Associative
  MTR-004:
    section: B.1
    claim: Two intents with different timestamps never commute.
    flaws: [FM-01]
    note: They commute if they have the same effect.
    published:
      predicted: refuted
      run mtr-algebra min: NeverCommutes
  MTR-005:
    section: definition 2.1
    claim: An intent has four fields, and its timestamp is a real number.
    flaws: [FM-13]
    editorial: The code has a fifth field, the signature. Its timestamps are floating-point numbers, which the rule for ties compares for equality.
  MTR-006:
    section: definition 2.2
    claim: The composition of two intents is an intent.
    flaws: [FM-01]
    editorial: The definition applies a tuple as if it were a function of time. Its result has no timestamp, so it cannot be composed again.
  MTR-007:
    section: definition 2.3
    claim: A node's state is the integral of the effects of its intents.
    flaws: [FM-12]
    editorial: Intents happen at single instants, so that integral is 0. A fold over the log is meant.
  MTR-008:
    section: theorem 2.2
    claim: The state of any time is the initial state plus the sum of the effects until then.
    flaws: [FM-06, FM-12]
    nearest: We read the sum as one whose order does not matter. The proof in the paper adds the effects in order, which is a fold.
    note: Effects do not commute. The repair folds the log in its order.
    published:
      predicted: refuted
      run mtr-algebra min: StateIsSum
    repaired:
      predicted: holds
      spec MCMtorReconstruct_repaired: M10
      check mtr-check restart: M10
  MTR-009:
    section: definition 2.4
    claim: Timestamps, and then hashes, put all intents in one order.
    flaws: [FM-03]
    nearest: The definition is sound. We test whether the paper's code follows it.
    note: The code never uses the hash. The order of arrival breaks ties.
    published:
      predicted: refuted
      spec MCMtorAlgebra_published_M11: M11
      run mtr-backdate published-equal-times: M6
    repaired:
      predicted: holds
      spec MCMtorAlgebra_repaired: M11
      run mtr-backdate equal-times: M6
  MTR-010:
    section: theorem 2.3
    claim: Despite partitions, all nodes reach the same order in finite time.
    flaws: [FM-02, FM-05]
    headline: FLATNET converges after a partition
    nearest: The theorem is about the order of definition 2.4. We test the paper's code, which ignores hashes, and our reading of its replay guard.
    published:
      predicted: refuted
      spec MCMtorMerge_published_M3: M3
      run mtr-partition-merge published-without-guard: M6
    repaired:
      predicted: holds
      spec MCMtorMerge_repaired: [M3, Merges]
      run mtr-partition-merge five-and-two: [M3, M6, Merged]
  MTR-011:
    section: "1.2, 4.2"
    claim: The order of intents is Byzantine fault-tolerant.
    flaws: [FM-02, FM-10, FM-14]
    headline: FLATNET's order is Byzantine-tolerant
    nearest: The paper does not say what is tolerated. We demand that an intent keeps its position, and that an origin cannot equivocate.
    note: There is no vote. One node that back-dates an intent changes everybody's history.
    published:
      predicted: refuted
      run mtr-backdate published-backdate: M2
      spec MCMtorOrder_published_M2: M2
      spec MCMtorOrder_published_OnePerNumber: OnePerNumber
    repaired:
      predicted: holds
      run mtr-backdate backdate: [M1, M2]
      run mtr-backdate equivocate: [M1, M8]
      spec MCMtorOrder_repaired: [M1, M2, OnePerNumber]
  MTR-012:
    section: "3.1"
    claim: Every node has a copy of the global log.
    flaws: [FM-08]
    note: As published, a lost message is never sent again.
    published:
      predicted: refuted
      spec MCMtorGossip_published_SetConvergence: SetConvergence
    repaired:
      predicted: holds
      spec MCMtorGossip_repaired_Delivery: [SetConvergence, Delivery]
  MTR-013:
    section: algorithm 3.1
    claim: A node logs each intent that it receives, forwards it, and applies it.
    flaws: [FM-08]
    nearest: We demand that a node applies each intent once. We let the check of the timestamp in step 1 accept a copy.
    note: On a triangle, a node gets an intent from both neighbours.
    published:
      predicted: refuted
      spec MCMtorGossip_published_ExactlyOnce: ExactlyOnce
      check mtr-dup-triangle published: M5
    repaired:
      predicted: holds
      spec MCMtorGossip_repaired_faults: [ExactlyOnce, Applied]
      check mtr-dup-triangle repaired: M5
  MTR-014:
    section: algorithm 3.1
    claim: A node sends an intent only to neighbours that lack it.
    flaws: [FM-08]
    nearest: A sender cannot read a neighbour's log, so we let it use what it knows. Each of three nodes must then store the intent once.
    published:
      predicted: refuted
      run mtr-dup-triangle published: counters.stored 3
    repaired:
      predicted: holds
      run mtr-dup-triangle repaired: counters.stored 3
  MTR-015:
    section: "1.2, 3.2"
    claim: In a balanced network, propagating an intent is O(log n), because a broadcast tree has a logarithmic depth.
    flaws: [FM-09]
    note: The paper speaks of the depth. The number of messages grows at least with n, and on a ring the depth does too.
    repaired:
      predicted: holds
      run mtr-complexity: growth of gauges.depth.max in tree
  MTR-016:
    section: "3.3"
    claim: A map between addresses and tunnels delivers intents across networks.
    note: A node must announce each new address.
    repaired:
      predicted: holds
      run mtr-partition-merge tunnels: [M3, M4]
  MTR-017:
    section: "4.1"
    claim: An intent takes 147 ms ± 23 ms.
    nearest: The paper names no network and no route. Three hops, whose delays we chose, give its figures. Six give twice as much.
    repaired:
      predicted: holds
      run mtr-latency-147 three-hops: [delivery.mean, delivery.p95]
  MTR-018:
    section: "4.1"
    claim: The system handles 10,000 ± 500 intents a second.
    nearest: The paper names no machines. Nodes with fast links that verify a signature in 100 µs keep up. At 128 µs they do not.
    repaired:
      predicted: holds
      run mtr-throughput-10k ai-workers: throughput
  MTR-019:
    section: "4.1"
    claim: Memory use is O(log n).
    flaws: [FM-09, FM-13]
    nearest: The copies of one intent, against the number of nodes. Each node's log also grows with every intent.
    repaired:
      predicted: refuted
      run mtr-complexity: growth of counters.stored/intents in tree
  MTR-020:
    section: "4.1"
    claim: The network overhead is 0.8 KB for each intent, as an average payload.
    flaws: [FM-09]
    untestable: A payload's size is an input. The traffic is larger, because flooding sends each intent over every link.
  MTR-021:
    section: "4.2"
    claim: A majority vote on the order tolerates (n - 1)/3 malicious nodes.
    flaws: [FM-10]
    nearest: The paper gives no protocol for the vote. We test its algorithm and its code, which have none.
    note: A majority would also be too small a quorum.
    published:
      predicted: refuted
      run mtr-backdate published-backdate: M2
      spec MCMtorMerge_published_M12: M12
    repaired:
      predicted: holds
      run mtr-backdate backdate: [M12, M2]
      check mtr-check byzantine-primary: [M1, M12]
  MTR-022:
    section: "4.2"
    claim: Each side of a partition keeps its own consensus, and a merge makes them consistent.
    flaws: [FM-11]
    nearest: The paper gives no merge protocol. We let the nodes exchange their intents, and demand that positions and fired effects stay valid.
    note: Both sides fire effects that cannot be undone, and the merge reorders their logs. In the repair, only a side with a quorum decides.
    published:
      predicted: refuted
      run mtr-partition-merge published-without-guard: [M2, M6]
      run mtr-partition-merge published: M7
    repaired:
      predicted: holds
      run mtr-partition-merge five-and-two: [M2, M6, M7, MinorityWaits]
      spec MCMtorMerge_repaired: Merges
  MTR-023:
    section: "4.3"
    claim: Signatures prevent tampering with intents.
    flaws: [FM-04]
    nearest: We test the paper's code. Its verify function always returns true, and a comment says that a real one would check.
    note: A real check would still pass an intent without a signature.
    published:
      predicted: refuted
      spec MCMtorGossip_published_NoForge: NoForge
      check mtr-check signatures: M9
    repaired:
      predicted: holds
      spec MCMtorGossip_repaired_faults: NoForge
      run mtr-all-faults n6: M9
  MTR-024:
    section: "4.3"
    claim: Monotonic timestamps prevent that an intent is processed twice.
    flaws: [FM-05]
    nearest: The paper's code has no such guard. Ours refuses what is older than the newest intent. We test copies that arrive after a newer intent.
    note: A copy of the newest intent passes our guard, but would not pass a strict one. Both refuse a genuine intent that is late; see MTR-029.
    published:
      predicted: holds
      run mtr-backdate published-old-copies: M5
    repaired:
      predicted: holds
      check mtr-dup-triangle repaired: M5
  MTR-025:
    section: "4.3"
    claim: End-to-end encryption keeps intents confidential.
    flaws: [FM-13]
    editorial: The algorithm lets every node apply the parameters, so every node must read them. The code encrypts nothing.
  MTR-026:
    section: "4.3"
    claim: The logs are immutable.
    flaws: [FM-02]
    nearest: We demand that an entry keeps its position. The code changes no entry, but inserts a late intent in the middle.
    published:
      predicted: refuted
      spec MCMtorOrder_published_M2: M2
      check mtr-check finality: M2
    repaired:
      predicted: holds
      spec MCMtorOrder_repaired: M2
      check mtr-check two-origins: M2
  MTR-027:
    section: "5.1"
    claim: The system is modelled as a labelled transition system.
    untestable: It is a definition, and the paper gives no transitions.
  MTR-028:
    section: property 5.1
    claim: Every step leads to a consistent state.
    flaws: [FM-03, FM-12]
    nearest: The paper does not define consistent. We demand that nodes with the same intents have the same state.
    published:
      predicted: refuted
      spec MCMtorOrder_published_M6: M6
      check mtr-check order: M6
    repaired:
      predicted: holds
      spec MCMtorOrder_repaired: M6
      check mtr-check two-origins: M6
  MTR-029:
    section: property 5.2
    claim: Every intent is eventually processed.
    flaws: [FM-05, FM-12]
    nearest: As printed, it covers intents that nobody sends. We demand it for those of correct nodes.
    published:
      predicted: refuted
      spec MCMtorGossip_published_Delivery: Delivery
      spec MCMtorOrder_guarded_M4: M4
    repaired:
      predicted: holds
      spec MCMtorOrder_repaired_M4: M4
      check mtr-check two-origins: M4
  MTR-030:
    section: "5.2"
    claim: Coq has verified that the state at any time is the fold of the whole log.
    flaws: [FM-12]
    editorial: The time appears on one side of the equation only. So the theorem is false for a time before the last intent. No proof is given.
  MTR-031:
    section: "6.1"
    claim: Routing and storage are O(log n), and consistency is O(1).
    flaws: [FM-09]
    headline: storage is O(log n)
    nearest: The storage only, as the copies of one intent against the number of nodes. The paper does not say what n counts. For routing, see MTR-015.
    repaired:
      predicted: refuted
      run mtr-complexity: growth of counters.stored/intents in random
  MTR-032:
    section: "6.2"
    claim: A device costs nothing a month, and integration takes 90 % less time.
    untestable: It is about money and people, and the paper gives no data.
  MTR-033:
    section: "7"
    claim: Behaviour is deterministic, and latency is very low and predictable.
    flaws: [FM-03]
    nearest: Determinism only. As published, handlers run in the order of arrival. MTR-017 covers latency.
    published:
      predicted: refuted
      run mtr-mutants execution: [M6, M7]
    repaired:
      predicted: holds
      run mtr-backdate equal-times: [M6, M7]
  MTR-034:
    section: A.1
    claim: Binary search makes an insertion into the log O(log n).
    flaws: [FM-13]
    untestable: It is about the CPU time of Python's lists. The search is logarithmic, but the insertion moves every later entry.
  MTR-035:
    section: A.1
    claim: A signed intent can be verified.
    flaws: [FM-04]
    editorial: The signed bytes include the signature field, which is empty at signing and filled at verification. A real check would always fail.
  MTR-036:
    section: A.1
    claim: The function reconstruct_state returns the state of a given time.
    flaws: [FM-06]
    note: Each call applies the log to the live state again.
    published:
      predicted: refuted
      spec MCMtorReconstruct_published_M10: M10
      spec MCMtorReconstruct_published_Repeatable: Repeatable
      check mtr-check reconstruction: M10
    repaired:
      predicted: holds
      spec MCMtorReconstruct_repaired: M10
      check mtr-check restart: M10
  MTR-037:
    section: A.1, theorem 2.3
    claim: All nodes reach the same order, and the code gives an intent with the timestamp 0 the current time.
    flaws: [FM-07]
    nearest: The paper has no code for receiving. We let each receiver replace the timestamp 0 by its own clock, and demand that nodes still agree.
    published:
      predicted: refuted
      run mtr-mutants zeroTime: M6
    repaired:
      predicted: holds
      run mtr-backdate zero-time: M6
  MTR-038:
    section: A.2
    claim: The code waits 3 s for a tunnel to start.
    flaws: [FM-13, FR-06]
    untestable: It is a constant in a listing. The scenario rta-failover-820 takes it as an input; see RTA-007.
  MTR-039:
    section: last page
    claim: The paper has 4,847 words.
    editorial: Our copy has about 2,340, with its code.
  MTR-040:
    section: references
    claim: Reference 8 is by Dwork and Lynch.
    editorial: Its third author, Stockmeyer, is missing.
  MTR-041:
    section: "8"
    claim: Later versions may add post-quantum signatures, prediction and a specification language.
    untestable: It is future work, without a design.
  MTR-042:
    section: abstract, 3.1
    claim: The system works across unlike devices, from browsers to Pi Zeros.
    nearest: At the paper's 10,000 intents a second. Every node gets every intent, so we give a Pi Zero 20 Mbit/s, or 3 ms for a signature.
    repaired:
      predicted: refuted
      run mtr-throughput-10k pi-zero-links: throughput
      run mtr-throughput-10k mixed: throughput

flaws:
  FM-01:
    section: theorem 2.1; B.1
    problem: Intents form no ring. A composition has no timestamp, a sum has no inverse, the null intent does not absorb, and one distributive law fails.
    repair: Claim less. Sets of intents merge by union, and the state is a fold over the sorted set.
  FM-02:
    section: theorem 2.3
    problem: No part of the log is ever final. A back-dated intent changes the history at any later time.
    repair: A quorum certifies cuts. A late intent only enters a later cut.
  FM-03:
    section: A.1
    problem: The code sorts by timestamp alone, and runs handlers on arrival. Nodes with the same intents can have different states.
    repair: Order by cut, timestamp and hash. Fire irrevocable effects only from a cut.
  FM-04:
    section: A.1
    problem: The verify function always returns true, and unsigned intents skip it. A real check would fail, because the signed bytes include the signature field.
    repair: Require a signature over the other fields, by a registered key.
  FM-05:
    section: "4.3"
    problem: The guard against replays refuses every intent that is older than the newest. It loses late intents, and prevents the merge after a partition.
    repair: Each origin numbers and chains its intents. Receivers drop duplicates by that number.
  FM-06:
    section: A.1
    problem: Reconstruction applies the log to the live state again, so each call changes the state.
    repair: Fold the log into a fresh state.
  FM-07:
    section: A.1
    problem: Each receiver replaces the timestamp 0 by its own clock. So one intent has different places in different logs.
    repair: Refuse the timestamp 0, and sign all timestamps.
  FM-08:
    section: algorithm 3.1
    problem: A node that receives an intent from two neighbours applies it twice. A crash can leave an intent logged but not applied. A lost message is never repeated.
    repair: Drop duplicates at the receiver. Log and apply in one step, and pull what is missing.
  FM-09:
    section: "3.2, 4.1, 6.1"
    problem: The paper's O(log n) is the depth of a tree. Messages and storage grow at least with n, and one crash splits a tree.
    repair: State depth, messages and storage separately.
  FM-10:
    section: "4.2"
    problem: Byzantine tolerance is claimed without a vote. The text also mixes a majority with the bound of one third.
    repair: A PBFT committee certifies each cut with 2f + 1 votes.
  FM-11:
    section: "4.2"
    problem: Both sides of a partition decide, and the result is also to be consistent. Effects that have fired cannot be undone.
    repair: A side without a quorum has only tentative state, and holds irrevocable effects back.
  FM-12:
    section: "2.2, 5.1, 5.2"
    problem: The formal statements are faulty. Consistent is undefined, liveness covers unsent intents, the Coq theorem ignores its time, and state is an integral or a sum.
    repair: The properties M1 to M12 replace them.
  FM-13:
    section: "4.1, 4.3, A.1, A.2"
    problem: Insertion and memory are linear in the log's length. Timestamps are floating-point numbers. Every node reads the parameters that are to be confidential. The tunnel code lacks an import, and takes any open tunnel.
    repair: Use integer times, and encrypt parameters for the target. The log still grows with every intent.
  FM-14:
    section: "4.2"
    problem: An origin can sign two rival intents, and send them to different nodes. Nothing detects that, and both are applied.
    repair: Two rivals are a proof. From the cut that has the proof on, the origin is in quarantine.
