# The claims and flaws of the paper "Nocturne v1.0", in our words. Sources/Guides/ShippedSystems.md explains the fields.
paper: Nocturne v1.0

claims:
  NOC-001:
    section: abstract, 13
    claim: The ledger protects integrity better than traditional collaboration systems.
    flaws: [FN-01, FN-14]
    nearest: One measure of integrity, S1. Both baselines violate it with a Byzantine replica. The published design violates it with no fault.
    published:
      predicted: refuted
      run noc-s1-fork published-two-writers: S1
    repaired:
      predicted: holds
      run noc-baselines repaired-byzantine: S1
      run noc-baselines crdt-byzantine: not S1
      run noc-baselines central-byzantine: not S1
  NOC-002:
    section: abstract, 1.3
    claim: State is a deterministic function of signed, anchored events.
    flaws: [FN-08]
    note: A crash between a teleport's write and its log entry leaves a change without a record.
    published:
      predicted: refuted
      spec MCTeleport_published_Logged: Logged
    repaired:
      predicted: holds
      run all-faults n4: S4
      spec MCEventLedger_repaired: S4
      audit noc-cold-replay: PASS
  NOC-003:
    section: abstract
    claim: The operators give Byzantine-tolerant consensus.
    flaws: [FN-05, FN-23]
    headline: Xavier is Byzantine consensus
    note: Xavier's listing asks no quorum, so replicas with different candidates decide differently. Sections 10.1 and 15.2 name a quorum, but give none.
    published:
      predicted: refuted
      spec MCXavierArgmax_published_AgreementArgmax: AgreementArgmax
    repaired:
      predicted: holds
      spec MCXavierPBFT_repaired_2views: Agreement
      run noc-f-ge-third n4-byzantine1: Agreement
  NOC-004:
    section: abstract, 7.2
    claim: Hysteresis prevents forks.
    flaws: [FN-01]
    headline: hysteresis prevents forks
    note: The fork is the same with and without the breaker. Only quorums that intersect prevent it.
    published:
      predicted: refuted
      run noc-s1-fork published-with-breaker: S1
  NOC-005:
    section: abstract, 3.1
    claim: The invariants hold under the threat model, which has Byzantine nodes, partitions and reordering.
    flaws: [FN-01, FN-05]
    published:
      predicted: refuted
      run noc-partition-heal published-two-against-two: S1
    repaired:
      predicted: holds
      run all-faults n4: [Agreement, S1, L1]
  NOC-006:
    section: "1.1"
    claim: Real-time systems, such as aircraft controls, need fault tolerance within microseconds.
    untestable: It is about other systems. The paper's own write takes 160 ms.
  NOC-007:
    section: "1.2"
    claim: Traditional systems have three basic weaknesses.
    editorial: The list that follows has four.
  NOC-008:
    section: "1.2"
    claim: Traditional systems leave no trace of rejected or lost events, and the design answers that.
    flaws: [FN-17]
    nearest: Rejected commands only. No design can record a request that no correct replica has received.
    published:
      predicted: refuted
      spec MCReceipts_published_ReceiptComplete: ReceiptComplete
    repaired:
      predicted: holds
      spec MCReceipts_repaired: ReceiptComplete
      run noc-receipts primary-crashes: ReceiptComplete
  NOC-009:
    section: "1.3"
    claim: A cold replay lets an outsider verify the ledger.
    flaws: [FN-19]
    headline: an outsider can audit the ledger
    note: The auditor cannot import the ledger's code, and reads only its files.
    repaired:
      predicted: holds
      audit noc-cold-replay: PASS
  NOC-010:
    section: "2.1"
    claim: PBFT works if fewer than a third of the nodes are faulty.
    headline: PBFT is safe below n/3 faults, and forks at n/3
    note: The bound is tight. One Byzantine replica of three, or two of four, can fork the ledger.
    repaired:
      predicted: holds
      spec MCXavierPBFT_repaired_2views: [Agreement, Validity]
      spec MCXavierPBFT_threeReplicas_Agreement: not Agreement
      spec MCXavierPBFT_twoByzantine_Agreement: not Agreement
      run noc-f-ge-third n4-byzantine1: [Agreement, L1]
  NOC-011:
    section: "2.2"
    claim: No deterministic protocol reaches consensus in an asynchronous system with one crash (FLP).
    untestable: It is a theorem about all protocols. An experiment covers one.
  NOC-012:
    section: "2.2"
    claim: The LTL properties can be verified by model checking and by monitoring.
    flaws: [FN-02, FN-04]
    nearest: The repaired formulas get verdicts from both engines. A monitor can never refute a liveness formula that has no deadline.
    repaired:
      predicted: holds
      check noc-operators two-commands: [S1, S2, S3, L1, L2]
      run noc-operators two-commands: [S1, S2, S3, L1, L2]
  NOC-013:
    section: "2.3, 8.2"
    claim: The state of any earlier time can be restored.
    nearest: One replay from genesis, through every slot of 10,000 events.
    repaired:
      predicted: holds
      audit noc-cold-replay: PASS
  NOC-014:
    section: "2.3"
    claim: "The design adds four things to event sourcing: proofs of integrity, Byzantine tolerance, failure modes and deterministic state."
    flaws: [FN-05, FN-08, FN-11]
    nearest: One property for each of the four. The published design has the modes, but lacks the other three.
    published:
      predicted: refuted
      spec MCWritePath_published_Verifiable: Verifiable
      spec MCXavierArgmax_published_AgreementArgmax: AgreementArgmax
      spec MCTeleport_published_Logged: Logged
    repaired:
      predicted: holds
      run all-faults n4: [S2f, Agreement, ModeAuthority, S4]
  NOC-015:
    section: "3.1"
    claim: Nodes may crash, omit messages or be Byzantine.
    flaws: [FN-20]
    nearest: The paper never asks for a log of votes. So the published side is PBFT without one, where a restarted replica votes twice.
    published:
      predicted: refuted
      spec MCXavierPBFT_forgetful_Agreement: Agreement
      run noc-crash-amnesia skipWAL: Agreement
    repaired:
      predicted: holds
      run noc-crash-amnesia repaired: Agreement
      run all-faults n4: [Agreement, L1]
  NOC-016:
    section: "3.1"
    claim: An attacker may reorder, inject and suppress messages.
    note: Progress needs a network that stabilises in the end.
    repaired:
      predicted: holds
      run all-faults n4: [Agreement, Validity, L1]
  NOC-017:
    section: "3.1"
    claim: Up to f < n/3 nodes may be compromised.
    flaws: [FN-05, FN-14]
    nearest: It is an assumption. We demand that writes go on with one Byzantine gateway. It stops them with a HALT message, which is our reading of section 5.2.
    published:
      predicted: refuted
      run noc-baselines published-byzantine: completed above 0
    repaired:
      predicted: holds
      spec MCXavierPBFT_repaired_2views: Agreement
      run noc-f-ge-third n4-byzantine1: [Agreement, L1]
  NOC-018:
    section: "3.1"
    claim: "2f + 1 honest nodes are enough for consensus."
    flaws: [FN-28]
    nearest: We read 2f + 1 as the size of a quorum in PBFT. With five replicas, two such quorums may share only the Byzantine one.
    published:
      predicted: refuted
      spec MCXavierPBFT_fiveReplicas_Agreement: Agreement
      run noc-quorum-fork: Agreement
    repaired:
      predicted: holds
      spec MCXavierPBFT_fiveReplicas_repaired: [Agreement, QuorumIntersection]
  NOC-019:
    section: "3.1"
    claim: Ed25519 gives 128 bits of security.
    untestable: It is an assumption of cryptography. The simulated attacker cannot forge signatures at all.
  NOC-020:
    section: "3.1"
    claim: The signing authorities are never all compromised at once.
    flaws: [FN-18]
    nearest: "It is an assumption. We test that it helps: one compromised authority of four must not give a command two outcomes."
    published:
      predicted: refuted
      run noc-receipts published-forged-receipt: OutcomeUnique
    repaired:
      predicted: holds
      run noc-receipts byzantine-primary: OutcomeUnique
      spec MCReceipts_repaired: OutcomeUnique
  NOC-021:
    section: "3.1"
    claim: The storage never changes or loses a record.
    flaws: [FN-12]
    nearest: It is an assumption. We test that final events survive one faulty store.
    published:
      predicted: refuted
      spec MCPhoenixStore_published_Durability: Durability
      run noc-s2-storage published-one-faulty-store: Durability
    repaired:
      predicted: holds
      spec MCPhoenixStore_repaired_store: Durability
      run noc-s2-storage one-faulty-store: Durability
  NOC-022:
    section: "3.2"
    claim: Every state that a client sees can be derived from the log.
    flaws: [FN-08]
    nearest: Every change of the state must have a record, whether or not a client sees it. A crash during a teleport leaves one without.
    published:
      predicted: refuted
      spec MCTeleport_published_Logged: Logged
    repaired:
      predicted: holds
      run noc-projection byzantine-proof: [TrueAnswer, NoSilentDrop]
  NOC-023:
    section: "3.2"
    claim: Every state that a client sees is signed and anchored.
    flaws: [FN-11]
    nearest: We demand the signature for every committed record, because a replay shows them all. A crash leaves one unsigned. The published write path also has no step that anchors.
    published:
      predicted: refuted
      spec MCWritePath_published_ShownAnchored: ShownAnchored
      spec MCWritePath_published_Verifiable: Verifiable
    repaired:
      predicted: holds
      spec MCWritePath_repaired: [Verifiable, ShownVerifiable, ShownAnchored]
  NOC-024:
    section: "3.2"
    claim: Anyone can reconstruct the state independently.
    flaws: [FN-19]
    like: NOC-009
  NOC-025:
    section: "3.2"
    claim: A state that a client has seen cannot be altered once it is final.
    flaws: [FN-15]
    headline: a final state stays final
    note: The paper's own recovery returns to genesis, and so erases final events. The repair keeps every slot that no fork contests.
    published:
      predicted: refuted
      spec MCResurrection_published_I4: I4
      run noc-resurrect published-final-events-lost: Durability
    repaired:
      predicted: holds
      spec MCEventLedger_repaired: MonotoneFinality
      spec MCResurrection_repaired: I4
      run noc-resurrect fork: I4
  NOC-026:
    section: "3.2"
    claim: The system tolerates f < n/3 malicious nodes.
    flaws: [FN-14]
    headline: the system tolerates one attacker
    nearest: We demand that the service goes on. The paper may mean only safety, because section 5.2 prefers integrity to availability.
    note: As published, one client halts all four correct gateways with one pair of requests. The halt is permanent, so the percentage is only the time before our attack.
    published:
      predicted: refuted
      spec MCHardHalt_published_NoFalseHalt: NoFalseHalt
      run noc-halt-dos published: [NoFalseHalt, availability at least 99 %]
    repaired:
      predicted: holds
      spec MCHardHalt_repaired: NoFalseHalt
      run noc-halt-dos repaired: [NoFalseHalt, availability at least 99 %]
  NOC-027:
    section: "4.1"
    claim: The event log only grows.
    flaws: [FN-05, FN-15]
    nearest: Xavier and Phoenix replace a state, and the paper does not say what happens to the log. We let them replace it too.
    published:
      predicted: refuted
      run noc-s5-argmax published-three-tied: Durability
      run noc-resurrect published-final-events-lost: Durability
    repaired:
      predicted: holds
      run all-faults n4: [Durability, MonotoneFinality]
  NOC-028:
    section: "4.2"
    claim: The state is the fold of the log over the genesis state.
    flaws: [FN-08]
    like: NOC-002
  NOC-029:
    section: "4.2"
    claim: The fold is deterministic.
    note: Replicas with different clocks reach the same state, and so does a second implementation.
    repaired:
      predicted: holds
      run all-faults n4: S4
      audit noc-cold-replay: PASS
  NOC-030:
    section: "4.2"
    claim: A replay reproduces the state exactly.
    like: NOC-009
  NOC-031:
    section: "4.2"
    claim: Replicas with the same log never differ in their state.
    flaws: [FN-08]
    like: NOC-002
  NOC-032:
    section: "4.3"
    claim: A differential equation with six operator terms governs the state.
    untestable: The state is discrete, and the paper defines no derivative of it. Three of the six terms have no operator.
  NOC-033:
    section: "4.3"
    claim: Each operator enforces its own guarantee.
    nearest: One planted bug in each repaired operator must break that operator's invariant. We do not test that it breaks no other.
    repaired:
      predicted: holds
      check noc-operators movesBeforeCheck: not I1
      check noc-operators appliesWhenProposing-I2: not I2
      check noc-operators prefersOwnBatch: not I3
      check noc-operators resumesFromGenesis: not I4
      check noc-operators servesObservers: not I5
  NOC-034:
    section: "5.1.1, S1"
    claim: No two events have the same session and sequence number.
    flaws: [FN-01]
    headline: no forks (S1)
    note: We count committed events only. Two correct clients of one session are enough for a fork.
    published:
      predicted: refuted
      run noc-s1-fork published-two-writers: S1
      check noc-s1-fork published-double-submit: S1
      spec MCEventLedger_published_S1: S1
    repaired:
      predicted: holds
      run noc-s1-fork repaired-two-writers: S1
      run noc-s1-fork repaired-equivocating-primary: S1
      spec MCEventLedger_repaired: S1
  NOC-035:
    section: "5.1.1, S1"
    claim: Removing duplicates by hash enforces S1.
    flaws: [FN-01]
    note: Two different events have different hashes, so neither is removed.
    published:
      predicted: refuted
      check noc-s1-fork published-double-submit: S1
      spec MCEventLedger_published_S1: S1
  NOC-036:
    section: "5.1.1, S1"
    claim: A replay that checks uniqueness verifies S1.
    flaws: [FN-01]
    nearest: The paper does not say which logs the replay reads. We replay one replica's log after a fork, and the replay must fail.
    note: A replay of all logs together finds the fork. A replay of one finds the planted bug frozenSequence.
    published:
      predicted: refuted
      run noc-s1-fork published-replay: not EachLogUnique
    repaired:
      predicted: refuted
      audit noc-s1-fork repaired-beyond-the-bound: not PASS
  NOC-037:
    section: "5.1.1, S1"
    claim: Nightcrawler enforces S1.
    flaws: [FN-01]
    note: A local check cannot. In the repair too, S1 needs consensus; see noc-s5-argmax, case carriesLowestView.
    published:
      predicted: refuted
      run noc-s1-fork published-two-writers: S1
  NOC-038:
    section: "5.1.1, S2"
    claim: Every visible event is committed.
    flaws: [FN-12, FN-25]
    headline: commit before broadcast (S2)
    note: As published, committed means only that a store has answered. NOC-021 shows that the event can still be lost.
    published:
      predicted: holds
      spec MCPhoenixStore_published: S2_pub
      spec MCWritePath_published_S2: S2
    repaired:
      predicted: holds
      spec MCPhoenixStore_repaired_store: S2
      run noc-s2-storage one-faulty-store: S2
  NOC-039:
    section: "5.1.1, S2"
    claim: Comparing the times of storage and visibility verifies S2.
    flaws: [FN-13]
    nearest: The paper does not say whose clocks are compared. We take the replicas' and the client's, 200 ms apart. The comparison must pass, because S2 holds.
    note: With exact clocks it passes. No experiment shows a violation that it misses.
    repaired:
      predicted: refuted
      run noc-s2-storage skewed-clocks: StampedBeforeShown
  NOC-040:
    section: "5.1.1, S3"
    claim: The hash chain is unbroken between history and live events.
    flaws: [FN-16]
    headline: gapless handover (S3)
    nearest: The paper gives no procedure. We read the history and then subscribe, and demand that no event is missed.
    note: An event that is committed between the read and the subscription is missed. The gap halts the system.
    published:
      predicted: refuted
      run noc-s3-handover published-event-in-between: S3
      check noc-s3-handover published-event-in-between: S3
      spec MCHandover_published_Delivery: Delivery
    repaired:
      predicted: holds
      run noc-s3-handover race: [S3, Delivery]
      spec MCHandover_repaired_faults: [S3, Delivery]
  NOC-041:
    section: "5.1.1, S3"
    claim: Checking the one link between history and live events enforces S3.
    flaws: [FN-16]
    nearest: A subscriber that checks only that link must not accept a forged history. The paper also checks the whole chain, but in a cold replay.
    published:
      predicted: refuted
      spec MCHandover_published_S3: S3
      spec MCHandover_published_Authentic: Authentic
    repaired:
      predicted: holds
      spec MCHandover_repaired_faults: [S3, Authentic]
      run noc-s3-handover byzantine-source: S3
  NOC-042:
    section: "5.1.1, S4"
    claim: The states of a domain's nodes always stay less than ε apart.
    flaws: [FN-06]
    note: A correct replica that lags violates it. The repair demands equal states at equal slots.
    published:
      predicted: refuted
      spec MCMagnetoCoherence_published_S4pub: S4_pub
      run noc-s4-lag-vs-liar published-correct-but-slow: NoFalseQuarantine
    repaired:
      predicted: holds
      spec MCMagnetoCoherence_repaired: I2
      run noc-s4-lag-vs-liar repaired-lagging: S4
  NOC-043:
    section: "5.1.1, S4"
    claim: Periodic checks with isolation enforce S4.
    flaws: [FN-06, FN-07]
    note: A poll sees a violation only after it has happened.
    published:
      predicted: refuted
      spec MCMagnetoCoherence_published_S4pub: S4_pub
    repaired:
      predicted: holds
      spec MCMagnetoCoherence_repaired: [I2, Isolates]
  NOC-044:
    section: "5.1.1, S5"
    claim: Of two states with equal utility, the one with the smaller hash wins.
    flaws: [FN-04]
    headline: the tie rule (S5) can be satisfied
    note: With three tied candidates the formula demands two winners. No implementation can satisfy it.
    published:
      predicted: refuted
      spec MCXavierArgmax_published_S5pubSatisfiable: S5_pubSatisfiable
      run noc-s5-argmax published-three-tied: S5_pub
    repaired:
      predicted: holds
      spec MCXavierArgmax_repaired: S5
      run noc-s5-argmax tie: S5
  NOC-045:
    section: "5.1.1, S5"
    claim: Equal inputs give equal decisions.
    flaws: [FN-05]
    headline: equal candidates give equal results
    note: It does not help when replicas have different inputs; see NOC-003.
    published:
      predicted: holds
      spec MCXavierArgmax_published_S5: S5
    repaired:
      predicted: holds
      run noc-s5-argmax highest-view: I3
  NOC-046:
    section: "5.1.2, L1"
    claim: Every submitted event is eventually final.
    flaws: [FN-02]
    headline: eventual finality (L1)
    note: Of two conflicting events, S1 lets only one be final. The repair promises an event or a receipt.
    published:
      predicted: refuted
      spec MCFairness_published_rivals_L1pubLatched: L1_pub_latched
    repaired:
      predicted: holds
      spec MCFairness_repaired: L1
      spec MCEventLedger_repaired_L1: L1
      run all-faults n4: L1
  NOC-047:
    section: "5.1.2, L1"
    claim: Periodic jobs with retries make events final.
    flaws: [FN-02, FN-23]
    nearest: Events that do not conflict, under weak fairness. Without fairness it fails.
    published:
      predicted: holds
      spec MCFairness_published_L1pubLatched: L1_pub_latched
      check noc-s1-fork published-no-fault: L1
    repaired:
      predicted: holds
      check noc-operators lost-message: L1
  NOC-048:
    section: "5.1.2, L1"
    claim: Statistics of the latencies verify L1.
    flaws: [FN-02]
    untestable: It is about a method. An event that never becomes final has no latency, so the statistics miss every violation.
  NOC-049:
    section: "5.1.2, L2"
    claim: A later timestamp has a greater sequence number.
    flaws: [FN-03]
    note: As printed, two sessions violate it without any fault. The repair promises it within one session.
    published:
      predicted: refuted
      run noc-l2-skew published-two-sessions: L2_pub
    repaired:
      predicted: holds
      run noc-l2-skew repaired-skew-and-reordering: L2
      spec MCEventLedger_repaired: L2
  NOC-050:
    section: "5.1.2, L2"
    claim: A monotonic generator with logical clocks enforces L2.
    flaws: [FN-03]
    nearest: The paper does not say who sets a timestamp. We let the client do it.
    note: Logical clocks hide skew, but not a Byzantine client that signs an old time.
    published:
      predicted: refuted
      run noc-l2-skew published-backdated: L2
    repaired:
      predicted: holds
      run noc-l2-skew repaired-view-change: L2
      spec MCEventLedger_repaired: L2
  NOC-051:
    section: "5.1.2, L2"
    claim: The correlation of timestamps and sequence numbers verifies L2.
    flaws: [FN-13]
    untestable: It is about a method. One swapped pair among 10,000 events violates L2, and leaves the correlation above 0.9999.
  NOC-052:
    section: "5.2"
    claim: A violation of a safety invariant causes a Hard Halt.
    flaws: [FN-14]
    nearest: One invariant, S1, on a network that delivers messages.
    note: The paper does not promise the converse. For halts without a violation, see NOC-183.
    published:
      predicted: holds
      run noc-s1-fork published-two-writers: [not S1, not NoFalseHalt]
    repaired:
      predicted: holds
      run noc-resurrect fork: [not Agreement, HaltSpreads]
  NOC-053:
    section: "5.2"
    claim: The system halts immediately.
    flaws: [FN-14]
    nearest: No system can, because messages take time. We test that a halt reaches all correct replicas soon after GST.
    repaired:
      predicted: holds
      spec MCHardHalt_repaired_twoByzantine: HaltSpreads
      run noc-resurrect lossy: HaltSpreads
  NOC-054:
    section: "5.2"
    claim: After a halt, nothing is processed until a person recovers the system.
    flaws: [FN-10]
    nearest: The paper calls both the halt and the breaker's mode DEGRADED, and does not say which wins. We let the halt win. Then no gateway may accept a write.
    note: An automatic return to genesis, as I4 demands, violates it; see NOC-073. In the repair, the persons are the governors.
    published:
      predicted: holds
      run noc-resurrect published-waits: StaysHalted
    repaired:
      predicted: holds
      run noc-resurrect one-governor-left: StaysHalted
  NOC-055:
    section: "5.2"
    claim: The design gives up availability to keep integrity.
    flaws: [FN-01, FN-14]
    nearest: Integrity, as S1, must survive what costs the availability.
    note: The published design loses both. It halts only after two gateways have committed different events.
    published:
      predicted: refuted
      run noc-s1-fork published-double-submit: S1
    repaired:
      predicted: holds
      run noc-partition-heal two-against-two: [S1, Agreement]
  NOC-056:
    section: "6.1, I1"
    claim: Each teleport, a move of state between nodes, has exactly one proof.
    flaws: [FN-08]
    published:
      predicted: refuted
      spec MCTeleport_published_I1: I1
      spec MCTeleport_published_UniqueProof: UniqueProof
      run noc-teleport-toctou published-retry: NoDoubleTeleport
    repaired:
      predicted: holds
      spec MCTeleport_repaired: [I1, UniqueProof]
      run noc-teleport-toctou crash-and-retry: [I1, NoDoubleTeleport]
  NOC-057:
    section: "6.1, I1"
    claim: A teleport changes only its source and its target.
    flaws: [FN-08]
    note: The listing writes only the target, and no experiment checks that. MCTeleport_published_Frame fails only through a replayed proof, a step that we added; see NOC-060.
    repaired:
      predicted: holds
      spec MCTeleport_repaired: Frame
  NOC-058:
    section: "6.1"
    claim: A teleport is atomic.
    flaws: [FN-08]
    headline: atomic teleports
    published:
      predicted: refuted
      spec MCTeleport_published_Fresh: Fresh
      run noc-teleport-toctou published-stale: I1
    repaired:
      predicted: holds
      spec MCTeleport_repaired: [Fresh, Serialisable]
      check noc-teleport-toctou any-crash: [I1, Conservation]
  NOC-059:
    section: "6.1"
    claim: Timestamps and sequence numbers stop the replay of a teleport.
    flaws: [FN-08]
    nearest: The listing has no sequence number, and checks no timestamp. We model only the listing, and let a client retry or replay a proof.
    published:
      predicted: refuted
      spec MCTeleport_published_NoDoubleTeleport: NoDoubleTeleport
    repaired:
      predicted: holds
      spec MCTeleport_repaired: NoDoubleTeleport
      run noc-teleport-toctou crash-and-retry: NoDoubleTeleport
  NOC-060:
    section: "6.1"
    claim: Signatures make a teleport authentic.
    flaws: [FN-08]
    nearest: A signed proof must not be usable for a transfer that nobody asked for. The paper's proof does not name its target. The step that accepts a proof is ours.
    published:
      predicted: refuted
      spec MCTeleport_published_Frame: Frame
    repaired:
      predicted: holds
      spec MCTeleport_repaired: Frame
  NOC-061:
    section: "6.1"
    claim: Write locks make a teleport atomic.
    flaws: [FN-08]
    note: The code releases the read lock before it takes the write lock.
    published:
      predicted: refuted
      spec MCTeleport_published_Serialisable: Serialisable
      run noc-teleport-toctou published-swap: I1
    repaired:
      predicted: holds
      spec MCTeleport_repaired: Serialisable
  NOC-062:
    section: "6.1"
    claim: A teleport is a function from a state and two nodes to a state.
    flaws: [FN-08]
    nearest: Teleports must give the result of applying them one after the other.
    like: NOC-061
  NOC-063:
    section: "6.2, I2"
    claim: From some time on, the nodes of a domain stay less than ε apart.
    flaws: [FN-06, FN-25]
    nearest: The paper never defines that time, so we take the start of the run. That makes it S4.
    published:
      predicted: refuted
      spec MCMagnetoCoherence_published_S4pub: S4_pub
    repaired:
      predicted: holds
      spec MCMagnetoCoherence_repaired: I2
      run noc-s4-lag-vs-liar repaired-false-state: I2
  NOC-064:
    section: "6.2"
    claim: The pairwise check reports two nodes whose states are at least ε apart.
    flaws: [FN-06, FN-07]
    note: By that measure a correct gateway that lags has diverged too; see NOC-042. Our gateways exchange reports, and a forged one passes.
    published:
      predicted: holds
      run noc-s4-lag-vs-liar published-true-report: Noticed
    repaired:
      predicted: holds
      spec MCMagnetoCoherence_repaired: [NoFalseQuarantine, Isolates]
      run noc-s4-lag-vs-liar repaired-false-state: [NoFalseQuarantine, not NoQuarantine]
  NOC-065:
    section: "6.2"
    claim: The check compares every pair of nodes under one read lock.
    flaws: [FN-07]
    nearest: The pairs only. Each pair of four gateways drifts in turn, and must be reported. Our gateways exchange reports, so the lock and its cost are not measured.
    published:
      predicted: holds
      run noc-magneto-pairs pair-0-1: Reported
      run noc-magneto-pairs pair-0-2: Reported
      run noc-magneto-pairs pair-0-3: Reported
      run noc-magneto-pairs pair-1-2: Reported
      run noc-magneto-pairs pair-1-3: Reported
      run noc-magneto-pairs pair-2-3: Reported
  NOC-066:
    section: "6.2"
    claim: Periodic monitoring detects drift.
    flaws: [FN-06]
    nearest: The repair only, which compares signed digests of equal slots. As published, a gateway can hide its drift by copying a report.
    repaired:
      predicted: holds
      spec MCMagnetoCoherence_repaired: Isolates
      run noc-s4-lag-vs-liar repaired-false-state: not NoQuarantine
  NOC-067:
    section: "6.2"
    claim: A Byzantine node is isolated when it deviates too much.
    flaws: [FN-06, FN-07]
    nearest: The listing only returns an error. We let that cause the halt of section 5.2, and demand that the correct gateways go on.
    published:
      predicted: refuted
      run noc-s4-lag-vs-liar published-true-report: NoFalseHalt
    repaired:
      predicted: holds
      spec MCMagnetoCoherence_repaired: [NoFalseQuarantine, Isolates]
  NOC-068:
    section: "6.2"
    claim: Domains contain the effects of a partition.
    flaws: [FN-25]
    nearest: A partition inside one domain. As published, the sides diverge and then halt. No scenario splits along a domain's border.
    published:
      predicted: refuted
      run noc-partition-heal published-two-against-two: [S1, NoFalseHalt]
    repaired:
      predicted: holds
      run noc-partition-heal two-against-two: [S1, L1]
  NOC-069:
    section: "6.3"
    claim: Xavier is a function from every set of states to a state.
    flaws: [FN-05]
    note: Its listing panics if there is no candidate, or if every utility is NaN.
    published:
      predicted: refuted
      spec MCXavierArgmax_published_NoPanic: NoPanic
      run noc-s5-argmax published-not-a-number: NoPanic
    repaired:
      predicted: holds
      spec MCXavierArgmax_repaired: NoPanic
  NOC-070:
    section: "6.3"
    claim: Breaking ties by hash makes the result reproducible.
    flaws: [FN-05]
    note: It is not fair. An attacker can try many states until one has the smallest hash.
    published:
      predicted: holds
      spec MCXavierArgmax_published_S5: S5
      run noc-s5-argmax published-three-tied: S5
    repaired:
      predicted: holds
      run noc-s5-argmax tie: [S5, I3]
  NOC-071:
    section: "6.3"
    claim: A utility that uses cryptographic proofs resists Byzantine votes.
    flaws: [FN-05]
    nearest: The repair only, where a candidate needs a quorum of votes. That is PBFT's rule, and no longer the paper's.
    repaired:
      predicted: holds
      spec MCXavierArgmax_repaired: [Validity, AgreementArgmax]
  NOC-072:
    section: "6.3"
    claim: Requiring 2f + 1 honest nodes stops Sybil attacks.
    flaws: [FN-05]
    nearest: One forged candidate must not win. The paper's code checks neither membership nor votes, so an attacker needs no second identity.
    published:
      predicted: refuted
      spec MCXavierArgmax_published_Validity: Validity
    repaired:
      predicted: holds
      spec MCXavierArgmax_repaired: Validity
  NOC-073:
    section: "6.4, I4"
    claim: After a critical violation, the system returns to a trusted genesis state.
    flaws: [FN-15, FN-25]
    nearest: The paper does not define a critical violation. We take a halt, and demand the genesis state within 1 ms.
    note: The return erases final events (NOC-025), and waits for no person (NOC-054). So the repair does not do it.
    published:
      predicted: holds
      run noc-resurrect published-returns: BackToGenesis
  NOC-074:
    section: "6.4"
    claim: Recovery accepts only a genesis state whose hash is in the trusted set.
    flaws: [FN-15]
    nearest: The repair only, where the governors' signatures replace the set. A state with too few signatures must be refused.
    repaired:
      predicted: holds
      run noc-resurrect rival-governor: [I4, EpochUnique]
      run noc-halt-dos repaired-false-proofs: modes.changes 0
  NOC-075:
    section: "6.4"
    claim: There is always a valid point of recovery.
    flaws: [FN-15]
    nearest: After one halt, the replicas must reach a point of recovery.
    note: As published, the cause remains and halts the system again; see the case published-halts-again. The paper does not promise otherwise.
    published:
      predicted: holds
      run noc-resurrect published-returns: BackToGenesis
    repaired:
      predicted: holds
      spec MCResurrection_repaired_Resumes: Resumes
      spec MCResurrection_repaired: NoSecondFork
      run noc-resurrect fork: [HaltEnds, L1]
  NOC-076:
    section: "6.4"
    claim: A list of trusted states prevents malicious recovery.
    flaws: [FN-15]
    nearest: We count the loss of final events as malicious, and let a halt start the recovery. The paper promises only that the state is on the list.
    note: Genesis is on the list. So one Byzantine gateway that causes a halt rolls the ledger back.
    published:
      predicted: refuted
      run noc-resurrect published-final-events-lost: I4
    repaired:
      predicted: holds
      spec MCResurrection_repaired: I4
      run noc-resurrect rival-governor: I4
  NOC-077:
    section: "6.5, I5"
    claim: An observation changes nothing.
    flaws: [FN-24]
    nearest: As printed, it forbids every write while someone observes. We test that an observer does not change what the writers do, or when.
    published:
      predicted: refuted
      spec MCShadowcat_published_I5: I5
      run noc-shadowcat published-lock: I5
    repaired:
      predicted: holds
      spec MCShadowcat_repaired: I5
      run noc-shadowcat repaired-meddling: I5
  NOC-078:
    section: "6.5"
    claim: Code that mutates an observed state does not compile.
    flaws: [FN-24]
    untestable: It is about the Rust compiler. It is false for atomic fields, which the paper's own breaker has.
  NOC-079:
    section: "6.5"
    claim: An observer has read-only access, so it cannot contaminate the record.
    flaws: [FN-24]
    headline: observers write nothing
    note: The observer writes nothing. Its read lock still delays writers; see NOC-077.
    published:
      predicted: holds
      spec MCShadowcat_published_ReadOnly: ReadOnly
    repaired:
      predicted: holds
      spec MCShadowcat_repaired: ReadOnly
  NOC-080:
    section: appendix B
    claim: Shadowcat writes audit logs, and still does not interfere.
    flaws: [FN-24]
    nearest: An audit log outside the ledger. The paper does not say where it is. Inside the ledger, each observation would change the ledger.
    repaired:
      predicted: holds
      spec MCShadowcat_repaired: ReadOnly
      spec MCShadowcat_auditInLedger_ReadOnly: not ReadOnly
  NOC-081:
    section: "7.1"
    claim: The system has the modes SYNC_WS, DEGRADED and SYNC_FV.
    flaws: [FN-10, FN-25]
    nearest: We demand a way back to SYNC_WS. We model only the breaker's listing, which has none.
    published:
      predicted: refuted
      spec MCHysteresisPub_published: not NoReturnWS
      spec MCHysteresisPub_published_ModeReturn: ModeReturn
    repaired:
      predicted: holds
      spec MCHysteresis_repaired_ModeReturn: ModeReturn
      run noc-hysteresis-repaired all-stores-fail: ModeReturn
  NOC-082:
    section: "7.1"
    claim: A node in DEGRADED has no authority, and blocks events.
    flaws: [FN-17]
    repaired:
      predicted: holds
      spec MCHysteresis_repaired: ModeAuthority
      run noc-hysteresis-repaired all-stores-fail: ModeAuthority
  NOC-083:
    section: "7.2"
    claim: The breaker prevents flapping between modes.
    flaws: [FN-10]
    nearest: A replica must stay in each mode for a hold time. The paper's breaker has none; it cannot flap for long only because it never recovers.
    published:
      predicted: refuted
      spec MCHysteresisPub_published_NoFlap: NoFlap
      run noc-hysteresis-burst published-short-burst: NoFlap
    repaired:
      predicted: holds
      spec MCHysteresisPub_repaired: NoFlap
      run noc-hysteresis-repaired flapping-8s: NoFlap
  NOC-084:
    section: "7.2"
    claim: The breaker trips on repeated failures.
    flaws: [FN-09]
    headline: the breaker trips on repeated failures
    nearest: We demand that it trips while the failures last. The paper does not say when it should.
    note: It measures the time since the last failure. So it trips only after the failures have stopped.
    published:
      predicted: refuted
      spec MCHysteresisPub_published_TripsInBurst: TripsInBurst
      run noc-hysteresis-burst published-long-burst: modes.DEGRADED_SOFT.first below 60 s
    repaired:
      predicted: holds
      spec MCHysteresisPub_repaired: [TripsInBurst, TripsOnlyInBurst]
      run noc-hysteresis-burst repaired: TripsInTime
  NOC-085:
    section: "7.2"
    claim: The breaker chooses SYNC_FV, the mode of recovery, after a time without failures.
    flaws: [FN-10]
    nearest: We demand that a node without any failure stays in SYNC_WS. The listing moves it to SYNC_FV.
    published:
      predicted: refuted
      spec MCHysteresisPub_published_NeverFVfromHealthy: NeverFVfromHealthy
      run noc-hysteresis-boot published-healthy: modes.changes 0
    repaired:
      predicted: holds
      spec MCHysteresisPub_repaired: NeverFVfromHealthy
      run noc-hysteresis-boot repaired-healthy: StaysNormal
  NOC-086:
    section: "7.2"
    claim: A node recovers from DEGRADED.
    flaws: [FN-10]
    nearest: We model only the listing. There, recovery needs a failure count of 0, and nothing resets the count. Other code or a person could.
    published:
      predicted: refuted
      spec MCHysteresisPub_published: not DegAbsorbing
    repaired:
      predicted: holds
      spec MCHysteresisPub_repaired: ModeReturn
      run noc-hysteresis-repaired all-stores-fail: ModeReturn
  NOC-087:
    section: "7.2"
    claim: The breaker watches latency, bad signatures, breaks in the chain, and storage.
    flaws: [FN-14]
    nearest: Bad signatures only. Six of them must make a gateway enter DEGRADED.
    note: So one client can stop the service. The repair does not count a client's bad signatures.
    published:
      predicted: holds
      run noc-halt-dos published-bad-signatures: modes.DEGRADED_SOFT.first below 390 s
  NOC-088:
    section: "7.1"
    claim: In SYNC_FV, a node recovers deterministically from its store.
    flaws: [FN-10]
    repaired:
      predicted: holds
      run noc-partition-heal modes: [S4, Rejoins]
  NOC-089:
    section: "8.1"
    claim: The write path is validate, commit, sign, broadcast.
    flaws: [FN-11]
    nearest: That order must leave every committed record signed and shown. A crash after the commit breaks both. Appendix B gives another order.
    published:
      predicted: refuted
      spec MCWritePath_published_Verifiable: Verifiable
      spec MCWritePath_published_ShownInTheEnd: ShownInTheEnd
    repaired:
      predicted: holds
      spec MCWritePath_repaired: Verifiable
      spec MCWritePath_repaired_ShownInTheEnd: ShownInTheEnd
  NOC-090:
    section: "8.1"
    claim: A query is answered from a view and an optional cache.
    repaired:
      predicted: holds
      run noc-read-56 hit: [ReadsComplete, RYFW]
  NOC-091:
    section: "8.1, 8.3"
    claim: Queries do not affect the throughput of commands.
    nearest: Latency, where one core serves both. A write then waits for the queries before it. No scenario has separate read replicas.
    repaired:
      predicted: refuted
      run noc-read-56 shared-core: final.max at most 150 ms
  NOC-092:
    section: "8.2"
    claim: An event is a signed JSON object that carries its own public key.
    flaws: [FN-19]
    editorial: JSON has no canonical bytes, and the paper does not say which fields are signed. A key inside the event proves no identity.
  NOC-093:
    section: "8.2"
    claim: Each event has the hash of the one before it.
    flaws: [FN-19]
    editorial: The paper gives no such hash for the first event.
  NOC-094:
    section: "8.3"
    claim: The projector applies each event to the read model, and commits the view.
    flaws: [FN-21]
    nearest: We demand that each event is applied once. The listing does not show the stream's position, so we store it after the view.
    note: A crash between writing the view and writing the position applies an event twice.
    published:
      predicted: refuted
      spec MCProjection_published_ExactlyOnce: ExactlyOnce
      run noc-projection published-applied-twice: NoSilentDrop
    repaired:
      predicted: holds
      spec MCProjection_repaired: ExactlyOnce
      run noc-projection crashes: NoSilentDrop
  NOC-095:
    section: "8.3"
    claim: The projector builds its views from three types of event.
    flaws: [FN-21]
    nearest: We demand a trace of each event that it skips. The paper does not ask that of the projector.
    published:
      predicted: refuted
      spec MCProjection_published_NoSilentDrop: NoSilentDrop
      run noc-projection published-unknown-type: NoSilentDrop
    repaired:
      predicted: holds
      spec MCProjection_repaired: NoSilentDrop
      run noc-projection unknown-events: NoSilentDrop
  NOC-096:
    section: "8.3"
    claim: The read model is eventually consistent.
    flaws: [FN-21]
    note: One error of the store ends the paper's loop, and the paper does not start it again.
    published:
      predicted: refuted
      spec MCProjection_published_CatchUp: CatchUp
    repaired:
      predicted: holds
      spec MCProjection_repaired: [CatchUp, ViewIsFold]
      run noc-projection store-errors: ReadsComplete
  NOC-097:
    section: "8.3"
    claim: A view is built from events of the type ConsensusReached.
    editorial: No step of the write path or of appendix B emits such an event.
  NOC-098:
    section: "9"
    claim: Every discarded event has a receipt.
    flaws: [FN-17]
    headline: a receipt for every rejection
    nearest: The paper gives no procedure. We let one authority reject first and store the receipt afterwards.
    note: A crash of the one authority loses the receipt. The repair promises it for authenticated commands.
    published:
      predicted: refuted
      spec MCReceipts_published_ReceiptComplete: ReceiptComplete
    repaired:
      predicted: holds
      spec MCReceipts_repaired: ReceiptComplete
      run noc-receipts all-correct: ReceiptComplete
  NOC-099:
    section: "9.1"
    claim: A receipt has one of three reasons.
    flaws: [FN-17]
    untestable: It is a format. In our reading no reason fits a request that a halted gateway blocks; see noc-receipts, case published-halted.
  NOC-100:
    section: "9.2"
    claim: An authority cannot deny that it has rejected an event.
    flaws: [FN-18]
    untestable: It follows from the assumption that signatures cannot be forged. A signed receipt can still be false; see NOC-103.
  NOC-101:
    section: "9.2"
    claim: The outcome of every event is recorded.
    flaws: [FN-17]
    like: NOC-098
  NOC-102:
    section: "9.2"
    claim: Nobody can alter or forge a receipt unnoticed.
    flaws: [FN-18]
    nearest: The repair only. A Byzantine replica sends invented outcomes, and no client may accept one.
    repaired:
      predicted: holds
      run noc-s1-fork repaired-invented-outcome: [S2, S2f]
      spec MCReceipts_repaired: ReceiptSound
  NOC-103:
    section: "9"
    claim: A receipt proves that an event does not exist.
    flaws: [FN-18]
    note: One gateway can sign a receipt while another commits the event.
    published:
      predicted: refuted
      run noc-receipts published-forged-receipt: OutcomeUnique
    repaired:
      predicted: holds
      spec MCReceipts_repaired: [OutcomeUnique, ReceiptSound]
      run noc-receipts byzantine-primary: OutcomeUnique
  NOC-104:
    section: "9.1"
    claim: A duplicate gets the receipt DUPLICATE_SEQ.
    flaws: [FN-18]
    nearest: Of two requests for one sequence number, one must get a receipt. We do not check its reason.
    note: If a retry counts as a duplicate too, an event is both final and discarded; see the case published-retransmission.
    published:
      predicted: holds
      run noc-receipts published-conflicts: [ReceiptComplete, rejected 3]
  NOC-105:
    section: "10.1"
    claim: Xavier's quorums give the design PBFT's tolerance of f < n/3.
    flaws: [FN-05]
    nearest: The paper names a quorum here, but gives none. We test Xavier's listing, as in NOC-003.
    like: NOC-003
  NOC-106:
    section: "10.2"
    claim: Sequence numbers and timestamps stop replay attacks.
    flaws: [FN-08]
    nearest: Teleports only, as in NOC-059. The published ledger does refuse a replayed event.
    published:
      predicted: refuted
      spec MCTeleport_published_NoDoubleTeleport: NoDoubleTeleport
    repaired:
      predicted: holds
      run noc-teleport-toctou crash-and-retry: [NoDoubleTeleport, Integrity]
      run noc-receipts copies-after-pruning: Integrity
  NOC-107:
    section: "10.2"
    claim: Signatures stop a man in the middle.
    flaws: [FN-19]
    nearest: The repair only, where keys are registered. The network alters requests, and none may be accepted. It can still drop them.
    repaired:
      predicted: holds
      run noc-receipts all-correct: Validity
  NOC-108:
    section: "10.2"
    claim: Immutable storage and hash chains stop the forgery of state.
    flaws: [FN-16]
    nearest: A forged history that is sent to a subscriber. Anyone can compute a hash chain, so the repair checks certificates.
    published:
      predicted: refuted
      spec MCHandover_published_Authentic: Authentic
    repaired:
      predicted: holds
      spec MCHandover_repaired_faults: Authentic
      run noc-s3-handover byzantine-source: S3
  NOC-109:
    section: "10.2"
    claim: Quorums stop Byzantine nodes, monitoring stops divergence, and types stop side effects.
    flaws: [FN-05, FN-06, FN-24]
    nearest: One property for each of the three, as in NOC-003, NOC-042 and NOC-077.
    published:
      predicted: refuted
      spec MCXavierArgmax_published_AgreementArgmax: AgreementArgmax
      spec MCMagnetoCoherence_published_S4pub: S4_pub
      spec MCShadowcat_published_I5: I5
    repaired:
      predicted: holds
      spec MCXavierPBFT_repaired_2views: Agreement
      spec MCMagnetoCoherence_repaired: I2
      spec MCShadowcat_repaired: I5
  NOC-110:
    section: "10.2"
    claim: "Four risks remain: floods of the storage, stolen keys, long partitions and Sybil attacks."
    flaws: [FN-14, FN-17]
    nearest: Two of the four are shown to be real. Each bad request costs a write, and a partition forks. The list omits the halt of NOC-026.
    published:
      predicted: holds
      spec MCReceipts_published_SummaryRate: not SummaryRate
      run noc-partition-heal published-two-against-two: not S1
  NOC-111:
    section: "10.3"
    claim: Ed25519 signs in about 64 µs, and verifies in about 128 µs.
    untestable: The paper names no machine. Scenarios take both times as inputs, and results/measurements.md has the speed of an audit on ours.
  NOC-112:
    section: "10.3"
    claim: Ed25519 is fast enough for streams with a high throughput.
    flaws: [FN-22]
    nearest: The paper's own target on one core. At 128 µs, a core verifies only 7,812 signatures a second.
    repaired:
      predicted: refuted
      run noc-throughput-10k one-core: throughput
  NOC-113:
    section: "11.1"
    claim: A write takes about 160 ms.
    flaws: [FN-22]
    headline: a write takes 160 ms on one gateway
    nearest: One gateway with the paper's four delays. The sum has no term for consensus; see NOC-115.
    repaired:
      predicted: holds
      run noc-happy-160: visible.p50
  NOC-114:
    section: "11.1"
    claim: A cached read takes about 56 ms.
    flaws: [FN-22]
    editorial: The sum is right, but it charges for the view and for the cache. That is a miss. A hit that skips the view takes 51 ms, as noc-read-56 shows.
  NOC-115:
    section: "11.1"
    claim: Latency stays within 100 to 200 ms.
    flaws: [FN-22]
    headline: writes stay below 200 ms
    nearest: The paper gives no delay between replicas. We take its round trip of 50 ms to clients, and the three phases of PBFT.
    note: The target is met up to 13.3 ms one way.
    repaired:
      predicted: refuted
      run noc-write-pbft-sweep n=4,replicaDelay=25ms: visible.p50 at most 200 ms
  NOC-116:
    section: "11.2"
    claim: Read replicas and separate streams for sessions scale the system out.
    missing: The repaired ledger has one group of replicas. No scenario runs several groups, or read replicas.
  NOC-117:
    section: "11.2"
    claim: Sequential processing limits one session.
    flaws: [FN-22]
    note: With 100 ms for each write, the limit is ten events a second.
    repaired:
      predicted: holds
      run noc-throughput-10k sequential: throughput at most 10/s
  NOC-118:
    section: "11.2"
    claim: A typical session has fewer than 10,000 events.
    editorial: At the target rate of section 15.4, one second of load would fill a session.
  NOC-119:
    section: "11.3"
    claim: An event takes 500 B, so 10,000 take 5 MB, or 1.25 MB after 4:1 compression.
    nearest: The size before compression only, with values of 319 B that we chose, in full batches. Without batches, an event takes 731 B.
    note: Nothing here decides 4:1 for the paper's JSON. Our binary records reach 1.2:1 to 1.7:1; see results/measurements.md.
    repaired:
      predicted: holds
      run noc-storage-size paper: [stores.ledger.bytes at least 4950000 B, stores.ledger.bytes at most 5050000 B]
  NOC-120:
    section: "11.3"
    claim: Views take 3 to 5 times the log's size, which makes 5 to 10 MB for a session.
    editorial: That sum needs the compressed log of 1.25 MB. With the log of 5 MB, it is 20 to 30 MB.
  NOC-121:
    section: "12.1"
    claim: The TLA+ formula TypeInvariant expresses S1, S2 and S4.
    flaws: [FN-26]
    editorial: It uses one variable as a sequence and as a set, and Magneto.domains is undefined. It compares IDs instead of sequence numbers, and never mentions visibility.
  NOC-122:
    section: "12.1"
    claim: The TLA+ formula LivenessProperty expresses L1.
    flaws: [FN-02, FN-26]
    editorial: It ranges over the events that are submitted in the initial state, and there are none. TLC rejects the formula; MCFairness_published_L1pubTla records that.
  NOC-123:
    section: "12.1"
    claim: The five operators are all steps of the TLA+ specification.
    flaws: [FN-26]
    editorial: No step submits, commits, broadcasts, crashes or attacks. There is no initial state and no fairness, and four of the properties are undefined.
  NOC-124:
    section: "12.2"
    claim: TLC is to verify that the system is free of deadlock, and always makes progress.
    flaws: [FN-14, FN-26]
    nearest: Progress, with one Byzantine node. The paper's Hard Halt is a deadlock by design.
    published:
      predicted: refuted
      run noc-baselines published-byzantine: completed above 0
    repaired:
      predicted: holds
      spec MCXavierPBFT_repaired_L1: L1
      run noc-baselines repaired-byzantine: L1
  NOC-125:
    section: "12.2"
    claim: TLC is to verify the invariants with f < n/3 Byzantine nodes.
    flaws: [FN-23, FN-26]
    nearest: The paper's module does not load, so we check ours, with four replicas.
    published:
      predicted: refuted
      spec MCEventLedger_published_S1: S1
    repaired:
      predicted: holds
      spec MCEventLedger_repaired: [S1, S3, S4]
      spec MCXavierPBFT_repaired_2views: [Agreement, Validity]
  NOC-126:
    section: "12.2"
    claim: TLC is to verify the liveness properties.
    flaws: [FN-02, FN-23]
    nearest: The paper's module does not load, so we check ours. Liveness needs fairness and view changes, and the paper has neither.
    published:
      predicted: refuted
      spec MCFairness_published_unfair: L1
      spec MCXavierPBFT_published_L1: L1
    repaired:
      predicted: holds
      spec MCFairness_repaired: L1
      spec MCXavierPBFT_repaired_L1: L1
  NOC-127:
    section: "13"
    claim: Conventional CRDTs and central servers fail silently, and tolerate no Byzantine node.
    nearest: "Our two baselines: a last-writer-wins CRDT, and a server that orders writes."
    published:
      predicted: holds
      run noc-baselines crdt-byzantine: not S1
      run noc-baselines central-byzantine: not S1
  NOC-128:
    section: "13"
    claim: Unlike them, Nocturne has a BFT quorum, complete receipts and recovery from genesis.
    flaws: [FN-05, FN-15, FN-17]
    nearest: The first two, as in NOC-003 and NOC-098. For the third, see NOC-073.
    published:
      predicted: refuted
      spec MCXavierArgmax_published_AgreementArgmax: AgreementArgmax
      spec MCReceipts_published_ReceiptComplete: ReceiptComplete
    repaired:
      predicted: holds
      spec MCXavierPBFT_repaired_2views: Agreement
      spec MCReceipts_repaired: ReceiptComplete
  NOC-129:
    section: "14.1"
    claim: The design suits emergency response, which needs Byzantine tolerance, an audit trail and recovery.
    flaws: [FN-15]
    nearest: A fork, its proof and the recovery; and a partition of a minute. A side without a quorum waits for that whole minute.
    repaired:
      predicted: holds
      run noc-resurrect fork: [Accountable, I4, L1]
      run noc-partition-heal modes: [S1, L1]
  NOC-130:
    section: "14.2"
    claim: Orders are matched in less than a second.
    flaws: [FN-22]
    nearest: Finality without faults, with 25 ms between replicas. A view change takes about a second with the default timeouts.
    repaired:
      predicted: holds
      run noc-write-pbft-sweep n=4,replicaDelay=25ms: final.max below 1 s
  NOC-131:
    section: "14.2"
    claim: Xavier's consensus matches orders fairly.
    flaws: [FN-27]
    headline: orders are matched fairly
    nearest: The paper does not define fair. We demand that an order wins over one that is sent 100 ms later.
    note: A Byzantine replica holds one order back, and a later one wins. PBFT gives agreement, but no fair order.
    published:
      predicted: refuted
      run noc-front-running published-held-back: FirstComeFirstServed
    repaired:
      predicted: refuted
      run noc-front-running repaired-held-back: FirstComeFirstServed
  NOC-132:
    section: "14.3"
    claim: Magneto prevents the divergence of data, in a use that must recover from partitions.
    flaws: [FN-01, FN-07]
    note: In the repair, it is Xavier's quorums that prevent divergence.
    published:
      predicted: refuted
      run noc-partition-heal published-two-against-two: S1
    repaired:
      predicted: holds
      run noc-partition-heal two-against-two: [S1, S4, L1]
  NOC-133:
    section: "14.3"
    claim: The design meets the rules of HIPAA on audits and retention.
    untestable: It is a question of law.
  NOC-134:
    section: "15.1"
    claim: Phase 1 delivers signed events, immutable storage, two operators and a REST API.
    untestable: It is a plan. This project simulates the stores, and has the command audit in place of the API.
  NOC-135:
    section: "15.1"
    claim: Phase 1 tests every invariant, and reaches a write latency below 200 ms.
    flaws: [FN-22]
    nearest: The latency only, with 10 ms between replicas. It fails above 13.3 ms; see NOC-115.
    repaired:
      predicted: holds
      run noc-write-pbft-sweep n=4,replicaDelay=10ms: visible.max below 200 ms
  NOC-136:
    section: "15.2"
    claim: Phase 2 delivers consensus in the style of PBFT, Magneto, the breaker and SYNC_FV.
    flaws: [FN-23]
    untestable: It is a plan. The variant repaired implements all four.
  NOC-137:
    section: "15.2"
    claim: Phase 2 tests Byzantine faults and partitions, and proves that consensus converges.
    flaws: [FN-23]
    nearest: Tests and a model check with four replicas. That is no proof for every n.
    repaired:
      predicted: holds
      run all-faults n4: [Agreement, L1]
      spec MCXavierPBFT_repaired_L1: L1
  NOC-138:
    section: "15.3"
    claim: Queries use views and a cache, which is invalidated correctly.
    flaws: [FN-21]
    nearest: A client must read its own final writes. The paper gives no rule for invalidation.
    published:
      predicted: refuted
      spec MCProjection_published_RYFW: RYFW
      run noc-projection published-slow-view: RYFW
    repaired:
      predicted: holds
      spec MCProjection_repaired: RYFW
      run noc-read-56 hit: RYFW
  NOC-139:
    section: "15.4"
    claim: Phase 4 delivers scaling, monitoring, disaster recovery and a penetration test.
    untestable: It is a plan. NOC-116 covers scaling, and NOC-075 recovery.
  NOC-140:
    section: "15.4"
    claim: The load tests of phase 4 have a target of 10,000 events a second.
    flaws: [FN-22]
    headline: a target of 10,000 events a second
    nearest: Both sides run our nodes with the paper's costs. The published side is one stream that handles one event at a time, as the paper describes, and it must keep up with only 20 a second. The paper hopes for horizontal scaling, which it does not design. The repaired side has two cores, batches of 64 and many slots in flight.
    published:
      predicted: refuted
      run noc-throughput-10k sequential: throughput at least 19/s
    repaired:
      predicted: holds
      run noc-throughput-10k two-cores: throughput
  NOC-141:
    section: "15.4"
    claim: The system passes tests with random faults.
    headline: safety and progress under random faults
    repaired:
      predicted: holds
      run all-faults n4: [Agreement, S1, S2, S4, L1, Durability]
  NOC-142:
    section: "16.1"
    claim: Storing before the broadcast adds 100 to 200 ms.
    flaws: [FN-22]
    editorial: Section 11.1 assumes 100 ms. With 200 ms a write takes 260 ms, which misses the paper's target.
  NOC-143:
    section: "16.1"
    claim: The log grows, and needs compaction.
    nearest: The size only. 10,000 events of the paper's size take about 5 MB at each replica.
    repaired:
      predicted: holds
      run noc-storage-size paper: stores.ledger.bytes at least 4900000 B
  NOC-144:
    section: "16.2"
    claim: Later versions may add post-quantum signatures, zero-knowledge proofs, shards and machine learning.
    untestable: It is future work, without a design.
  NOC-145:
    section: "16.2"
    claim: Merkle roots can be published on a public blockchain from time to time.
    untestable: It is future work, and needs an outside system.
  NOC-146:
    section: "17.1"
    claim: Encryption and limited retention reconcile an immutable log with the right to be forgotten.
    missing: The ledger does not encrypt payloads. We expect it to work if the hashes cover the encrypted bytes.
  NOC-147:
    section: "17.1"
    claim: Several signers can share the authority over genesis.
    flaws: [FN-15]
    note: Any two sets of signers must share a correct one. Two of three are too few if one is Byzantine and others sign different drafts.
    repaired:
      predicted: holds
      spec MCResurrection_repaired: [I4, EpochUnique]
      run noc-resurrect rival-governor: [I4, EpochUnique]
  NOC-148:
    section: "17.2"
    claim: A million sessions, at 1 J a day each, use about 1 kWh a day.
    flaws: [FN-22]
    editorial: A million joules are 0.28 kWh. The sum also counts one signature for an event, and consensus needs many.
  NOC-149:
    section: "17.2"
    claim: Bitcoin uses about 100 TWh a year.
    untestable: It is a measurement of another system.
  NOC-150:
    section: "18"
    claim: Every guarantee is formally proven.
    flaws: [FN-04, FN-26]
    note: The paper has no proof, and some of its guarantees have counterexamples.
    published:
      predicted: refuted
      spec MCXavierArgmax_published_S5pubSatisfiable: S5_pubSatisfiable
      spec MCEventLedger_published_S1: S1
  NOC-151:
    section: "18"
    claim: Every decision is recorded, every failure can be explained, and every state can be reconstructed.
    flaws: [FN-08, FN-17]
    nearest: Receipts for authenticated commands, the proof of a fork, and a replay.
    published:
      predicted: refuted
      spec MCReceipts_published_ReceiptComplete: ReceiptComplete
      spec MCTeleport_published_Logged: Logged
    repaired:
      predicted: holds
      spec MCReceipts_repaired: ReceiptComplete
      run noc-resurrect fork: Accountable
      audit noc-cold-replay: PASS
  NOC-152:
    section: appendix A
    claim: S1 holds, through unique hashes in the log.
    flaws: [FN-01]
    like: NOC-034
  NOC-153:
    section: appendix A
    claim: Phoenix enforces S2, and timestamps verify it.
    flaws: [FN-12, FN-13]
    nearest: The enforcement only. NOC-039 is about the timestamps.
    like: NOC-038
  NOC-154:
    section: appendix A
    claim: S3 holds, through checks of the hash chain.
    flaws: [FN-16]
    like: NOC-040
  NOC-155:
    section: appendix A
    claim: Statistics of the coherence verify S4.
    flaws: [FN-06]
    untestable: It is about a method. S4 speaks of every instant, and samples cannot show that.
  NOC-156:
    section: appendix A
    claim: If utilities are equal, the consensus is deterministic.
    flaws: [FN-04]
    note: This is weaker than the S5 of section 5.1.1, and can be satisfied.
    like: NOC-070
  NOC-157:
    section: appendix A
    claim: Phoenix enforces L1, and Nightcrawler enforces L2.
    flaws: [FN-03, FN-23]
    nearest: L1 only, in the repair. With Phoenix unchanged, no command completes once Xavier stops changing views.
    repaired:
      predicted: refuted
      run noc-l1-finality repaired-never-finalises: completed above 0
  NOC-158:
    section: appendix B
    claim: A command passes Nightcrawler, Magneto, Xavier and Phoenix, then the broadcast and Shadowcat.
    flaws: [FN-11]
    nearest: In every run, a command must reach the subscriber and the observer only after it is stored.
    repaired:
      predicted: holds
      check noc-operators five-operators: [S2, S3, ObservedDurable]
  NOC-159:
    section: appendix B
    claim: Nightcrawler checks S1 before consensus.
    flaws: [FN-01]
    untestable: It is a step in a diagram. NOC-035 shows that the check is not enough for S1.
  NOC-160:
    section: appendix B
    claim: Phoenix generates a proof of finality.
    flaws: [FN-12]
    note: The paper has no code for it. In the repair, the proof is a quorum of signed ANCHORs.
    repaired:
      predicted: holds
      spec MCPhoenixStore_repaired_byzantine: S2f
      run noc-s2-storage one-faulty-store: S2f
  NOC-161:
    section: appendix C
    claim: A checklist asks that S1 to S5, L1 and L2 are specified in TLA+ before deployment.
    flaws: [FN-26]
    untestable: It is a task, and the paper does not say that it is done. Its own module omits S3 and S5. Our modules in specs/ledger specify the repaired forms.
  NOC-162:
    section: appendix C
    claim: Before deployment, the tests cover every way to violate an invariant.
    nearest: Nobody can list every way. For each of the seven invariants, the model checker must find one planted bug.
    repaired:
      predicted: holds
      check noc-operators frozenSequence: not S1
      check noc-operators showBeforeDurable: not S2
      check noc-operators skipDeliveryOrder: not S3
      check noc-operators appliesWhenProposing-S4: not S4
      check noc-operators carriesLowestView: not S5
      check noc-operators neverRetry: not L1
      check noc-operators rawBatchTime: not L2
  NOC-163:
    section: appendix C
    claim: Before deployment, keys are generated with enough entropy.
    untestable: It is about a deployment. Simulated keys come from the seed on purpose.
  NOC-164:
    section: appendix C
    claim: Before deployment, the storage is verified to be immutable.
    flaws: [FN-12]
    nearest: Final events must survive one faulty store.
    like: NOC-021
  NOC-165:
    section: appendix C
    claim: Before deployment, the breaker is tuned to the network.
    flaws: [FN-09]
    nearest: Our default settings, under partitions that come and go every 8 s and every 60 s.
    repaired:
      predicted: holds
      run noc-hysteresis-repaired flapping-8s: [NoFlap, ModeReturn]
      run noc-hysteresis-repaired flapping-60s: [NoFlap, ModeReturn]
  NOC-166:
    section: appendix C
    claim: Before deployment, peers review the operators.
    untestable: It is about people.
  NOC-167:
    section: appendix C
    claim: Before deployment, benchmarks show a latency below 200 ms.
    flaws: [FN-22]
    nearest: With 10 ms between replicas. It fails above 13.3 ms; see NOC-115.
    like: NOC-135
  NOC-168:
    section: appendix C
    claim: In operation, the invariants are checked at every event.
    nearest: The simulator's monitors check them after every step. They see all nodes at once, which no real node can.
    repaired:
      predicted: holds
      run all-faults n4: [S1, S2, S3, S4, S5, L2]
  NOC-169:
    section: appendix C
    claim: In operation, the Hard Halt works.
    flaws: [FN-14]
    nearest: It is an item of a checklist. We test one invariant, as in NOC-052.
    like: NOC-052
  NOC-170:
    section: appendix C
    claim: In operation, every rejection gets a receipt.
    flaws: [FN-17]
    nearest: It is an item of a checklist. We test whether the design would pass it, as in NOC-098.
    like: NOC-098
  NOC-171:
    section: appendix C
    claim: In operation, the hash chain is checked at each handover.
    flaws: [FN-16]
    nearest: It is an item of a checklist. We test whether the check is enough, as in NOC-041.
    like: NOC-041
  NOC-172:
    section: appendix C
    claim: In operation, the signature of every event is verified.
    flaws: [FN-19]
    nearest: It is an item of a checklist. We test whether the design would pass it.
    note: The planted bug shows that the property notices a missing check.
    repaired:
      predicted: holds
      run noc-receipts all-correct: Validity
      run noc-mutants skipSignatureCheck: not Validity
  NOC-173:
    section: appendix C
    claim: In operation, coherence is monitored in all domains.
    flaws: [FN-07]
    nearest: It is an item of a checklist. We test whether the design would pass it.
    repaired:
      predicted: holds
      run noc-s4-lag-vs-liar repaired-false-state: [I2, not NoQuarantine]
  NOC-174:
    section: appendix C
    claim: In operation, consensus is verified to be deterministic.
    flaws: [FN-05]
    nearest: It is an item of a checklist. We test whether the design would pass it.
    like: NOC-045
  NOC-175:
    section: appendix C
    claim: After deployment, a REST API gives the whole log.
    nearest: There is no such API here. A run writes its whole ledger to files, and the audit reads them.
    like: NOC-009
  NOC-176:
    section: appendix C
    claim: After deployment, the archive of receipts is complete and can be queried.
    flaws: [FN-17]
    nearest: Completeness only. The repair keeps receipts in the ledger, beside the events.
    like: NOC-098
  NOC-177:
    section: appendix C
    claim: After deployment, a replay gives identical results.
    nearest: It is an item of a checklist. We test whether the design would pass it.
    like: NOC-009
  NOC-178:
    section: appendix C
    claim: After deployment, the logs show no silent failure.
    flaws: [FN-17, FN-21]
    nearest: No rejected command lacks a receipt, and no view skips an event.
    published:
      predicted: refuted
      spec MCReceipts_published_ReceiptComplete: ReceiptComplete
      spec MCProjection_published_NoSilentDrop: NoSilentDrop
    repaired:
      predicted: holds
      spec MCReceipts_repaired: ReceiptComplete
      spec MCProjection_repaired: NoSilentDrop
  NOC-179:
    section: appendix C
    claim: After deployment, the system passes tests with Byzantine faults.
    flaws: [FN-14]
    nearest: It is an item of a checklist. We demand that writes go on with one Byzantine node, as in NOC-017.
    like: NOC-017
  NOC-180:
    section: appendix C
    claim: After deployment, faults slow the system only within acceptable bounds.
    nearest: The paper gives no bounds. We take a median of 200 ms, at 1,000 commands a second under continuous faults.
    repaired:
      predicted: holds
      run noc-soak n4: [visible.p50 at most 200 ms, L1]
  NOC-181:
    section: appendix C
    claim: After deployment, a security audit finds nothing critical.
    untestable: It is about people.
  NOC-182:
    section: appendix D
    claim: The code is available, in five modules.
    editorial: The paper marks the repository's address as a placeholder.
  NOC-183:
    section: How to audit
    claim: An auditor should inject Byzantine faults, and confirm that they cause a Hard Halt.
    flaws: [FN-14]
    nearest: The test passes as published, but contradicts NOC-026. A system that tolerates a fault must not halt on it, so the repair fails it.
    published:
      predicted: holds
      run noc-halt-dos published-false-halt: not NoFalseHalt
    repaired:
      predicted: refuted
      run noc-halt-dos repaired-false-proofs: not NoFalseHalt
  NOC-184:
    section: How to audit
    claim: A researcher should test the system with f ≥ n/3 Byzantine nodes.
    nearest: The paper names no expected result. We expect a fork, and a proof that names only Byzantine replicas, and more than f.
    repaired:
      predicted: holds
      run noc-resurrect fork: [not Agreement, Accountable]
      spec MCHardHalt_repaired_twoByzantine: Accountable
  NOC-185:
    section: How to audit
    claim: A researcher should examine key rotation, and the resistance to floods, Sybil attacks, replays and quantum computers.
    untestable: It is advice, and the paper has no key rotation to examine. NOC-072, NOC-106 and NOC-110 cover three of the attacks.
  NOC-186:
    section: How to audit
    claim: A system conforms if it satisfies all invariants, and fails otherwise.
    flaws: [FN-02, FN-04]
    nearest: Some system must be able to conform. None can satisfy the printed S5, or S1 together with the printed L1.
    published:
      predicted: refuted
      spec MCXavierArgmax_published_S5pubSatisfiable: S5_pubSatisfiable
      spec MCFairness_published_rivals_L1pubLatched: L1_pub_latched
    repaired:
      predicted: holds
      run all-faults n4: [S1, S2, S3, S4, S5, L1, L2]
  NOC-187:
    section: "20.1 to 20.4, 20.6"
    claim: A conjecture is provable exactly if its dynamical system has a matching attractor.
    untestable: The paper does not define that dynamical system.
  NOC-188:
    section: "20.2"
    claim: Phase locking corresponds to convergence.
    flaws: [FN-10]
    untestable: It is an analogy in a table, and says nothing about a run.
  NOC-189:
    section: "20.2"
    claim: Hysteresis corresponds to stability under disturbances.
    flaws: [FN-10]
    untestable: It is an analogy in a table. NOC-083 tests the breaker.
  NOC-190:
    section: "20.3.2"
    claim: The zeros of the zeta function attract its iteration.
    untestable: It is about complex analysis, which this tool cannot compute. A zero maps to 0, and then to -1/2, so it is not even a fixed point.
  NOC-191:
    section: "20.3.4"
    claim: A fluid's flow is smooth while its energy is below a threshold.
    untestable: It is about fluid dynamics. Bounded energy does not imply smoothness.
  NOC-192:
    section: "20.3.5"
    claim: A class that does not converge within 1,000 steps is not algebraic.
    untestable: It is about algebraic geometry. A timeout proves nothing about later steps.
  NOC-193:
    section: "20.5"
    claim: A program can discover proofs by exploring attractors with Xavier and Magneto.
    untestable: The listing calls functions that the paper never defines.

flaws:
  FN-01:
    section: "5.1.1, S1"
    problem: Clients choose sequence numbers, and gateways remove duplicates by hash. Two different events with one number have different hashes, so two gateways commit both.
    repair: Consensus orders the commands. Replicas then derive the sequence number, the previous hash and the time.
  FN-02:
    section: "5.1.2, L1; 12.1"
    problem: The formula of L1 is malformed. (a) If submitted is true only for a moment, a system that never finalises satisfies it. (b) It has the intended meaning only if both propositions stay true. (c) The event is not quantified. (d) Only one of two conflicting events can be final, so it contradicts S1. (e) The TLA+ version ranges over a set that is initially empty. (f) No fairness is assumed.
    repair: Under fairness, every command of a correct client is eventually final or discarded.
  FN-03:
    section: "5.1.2, L2"
    problem: L2 makes sequence numbers follow the clients' timestamps. Two sessions, a skewed clock or a Byzantine client violate it. It is also a safety property, and not liveness.
    repair: The ledger assigns times that rise within each session. Each lane of a client keeps its order.
  FN-04:
    section: "5.1.1, S5; 6.3"
    problem: With three tied candidates, S5 demands two different winners. If two candidates tie below a third, it demands one that the code does not choose.
    repair: Choose the smallest hash among the candidates with the highest utility.
  FN-05:
    section: "6.3"
    problem: Maximising utility is not consensus. (a) Replicas with different candidates disagree. (b) A forged candidate with infinite utility wins. (c) An empty list causes a panic. (d) An attacker can search for a small hash, and win every tie.
    repair: Use PBFT. Choose only among values that a quorum has certified.
  FN-06:
    section: "5.1.1, S4; 6.2"
    problem: S4 bounds a distance between states, but the paper defines none. A correct replica that lags violates it. A forged report or a NaN passes.
    repair: Demand equal digests at equal slots. Lag raises only an alarm.
  FN-07:
    section: "6.2"
    problem: Magneto reports the first pair of nodes that differ, and isolates nobody. It misses violations between two polls.
    repair: Check each ANCHOR when it arrives. Quarantine a replica only on a signed proof.
  FN-08:
    section: "6.1"
    problem: A teleport is not atomic. (a) The read lock is released before the write lock is taken, so the copy can be stale. (b) A crash leaves a change without a proof. (c) The proof covers only a hash and a time, so it can be replayed. (d) A retry makes a second proof. (e) The source keeps its copy. (f) The target's own state is overwritten. (g) The condition on other nodes is ill-formed, and a replay violates it.
    repair: Make it one ordered command that names the owner and the expected version.
  FN-09:
    section: "7.2"
    problem: The breaker tests the time since the last failure. So it trips only after the failures stop. It never resets its count, so failures that are months apart trip it too.
    repair: Count failures in a sliding window.
  FN-10:
    section: "7.1, 7.2"
    problem: A healthy replica leaves SYNC_WS. No transition leaves DEGRADED, and none enters SYNC_WS.
    repair: Define all transitions, with a minimum time in each mode. Keep the halt apart from the breaker's mode.
  FN-11:
    section: "8.1; appendix B"
    problem: The write path commits before it signs. A crash between the two leaves an immutable record unsigned.
    repair: Store each record with its commit certificate. Sign an ANCHOR after the write.
  FN-12:
    section: "5.1.1, S2; 3.1"
    problem: A store may acknowledge from its cache. A crash can then lose an event that a client has seen, although S2 holds.
    repair: Acknowledge only what is on the disk. Finality needs a quorum of acknowledgements.
  FN-13:
    section: "5.1; appendix A"
    problem: The paper verifies S2 and L2 by comparing timestamps. Clocks that differ give false alarms, and hide real violations.
    repair: Check the order of steps and the certificates. No clock decides a verdict.
  FN-14:
    section: "5.2"
    problem: An attempted violation halts the system until a person intervenes. So one Byzantine client can cause an outage.
    repair: Answer an attempt with a receipt. Halt only on two conflicting quorum certificates.
  FN-15:
    section: "6.4, I4; 3.2"
    problem: A restart from genesis loses final events. An attacker can use it to roll the ledger back, and the cause of the halt remains.
    repair: Governors sign a cut that keeps every uncontested slot. They remove the culprits, and start a new epoch.
  FN-16:
    section: "5.1.1, S3"
    problem: A subscriber misses a block that is committed between reading the history and subscribing. The gap halts the system.
    repair: Subscribe first. Buffer live blocks, drop duplicates, fetch gaps, and verify every certificate.
  FN-17:
    section: "9"
    problem: A crash loses a receipt, and most refusals have no fitting reason. Each unauthenticated request costs a signature and a write.
    repair: Order receipts like events. Summarise unauthenticated requests once in each interval.
  FN-18:
    section: "9; 3.1"
    problem: A single authority can sign a false receipt, or both a receipt and an event. A retry of a final event gets a receipt too.
    repair: A receipt needs a proof of finality. A retry gets the stored outcome.
  FN-19:
    section: "8.2, 9.1"
    problem: Events are JSON, which has no canonical bytes. The paper does not say what a signature covers, and each event brings its own key.
    repair: Use one binary encoding, keep signatures outside the hash, and take keys from the ledger's registry.
  FN-20:
    section: "3.1"
    problem: The paper allows crashes, but keeps no log of votes. A replica that forgets its vote can vote twice.
    repair: Write each vote to a write-ahead log before sending it.
  FN-21:
    section: "8.3"
    problem: The projector applies an event twice after a crash, skips unknown events, stops at a store error, and serves stale answers.
    repair: Commit the view and its cursor together. Count unknown events, retry writes, and invalidate the cache.
  FN-22:
    section: "11, 15, 16, 17"
    problem: The sums for latency omit consensus and verification. The time of a cached read is that of a miss. One write at a time cannot reach 10,000 a second.
    repair: Measure each figure in a scenario that states its inputs. Use batches, and keep many slots in flight.
  FN-23:
    section: "6.3, 15.2"
    problem: View changes, checkpoints, membership and timeouts are not specified.
    repair: Follow PBFT. A new primary proposes again what may have been decided.
  FN-24:
    section: "6.5"
    problem: An observer's read lock blocks writers. Audit entries in the ledger would change what is observed. As printed, I5 forbids every write during an observation.
    repair: Give the observer copies, and a store of its own. Compare runs with and without it.
  FN-25:
    section: all
    problem: The paper does not define committed, visible, finalised, anchored, critical violation or domain. It does not say which mode counts if nodes differ.
    repair: Define each level by the signatures that prove it. Each replica has its own mode.
  FN-26:
    section: "12.1"
    problem: The TLA+ module does not load. It has no initial state, no clients, no faults and no fairness.
    repair: The modules in specs/ledger replace it.
  FN-27:
    section: "14.2"
    problem: A Byzantine primary can delay one client, or put its own order first.
    repair: Time each command, and sort each batch by hash. The order of batches is still not fair.
  FN-28:
    section: "3.1, 6.3"
    problem: If n > 3f + 1, two quorums of 2f + 1 may share no correct replica.
    repair: Use quorums of ⌈(n + f + 1)/2⌉.
