---------------------------- MODULE Resurrection ----------------------------
(***************************************************************************)
(* How governors restart a ledger after a fork: operator Phoenix and       *)
(* invariant I4 of the Nocturne paper.                                     *)
(*                                                                         *)
(* Claims: NOC-025, NOC-073, NOC-075, NOC-076; flaw FN-15.                 *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* More than F replicas are Byzantine, so the ledger can fork. The         *)
(* HaltProof names all of them (HardHalt checks whom it names). A log      *)
(* stands for its execution digest, and for the state after it.            *)
(*                                                                         *)
(* Governors collect the logs of halted replicas, and sign a RESUME. Its   *)
(* cut is the last slot before the first conflict. Its base is the last    *)
(* checkpoint up to the cut. It removes the named replicas. The slot after *)
(* the cut, the resume slot, has receipts for the commands that were cut.  *)
(* The module covers one resurrection.                                     *)
(*                                                                         *)
(* A correct governor signs once, and a Byzantine one signs everything. So *)
(* a RESUME is unique only if two sets of Threshold governors share a      *)
(* correct one. Governors that sign before all logs have arrived may sign  *)
(* different RESUMEs, and then none is valid.                              *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: the ledger restarts from genesis, with the same replicas.  *)
(* - repaired: the protocol.                                               *)
(* - oneGovernor: a replica accepts a RESUME with one signature.           *)
(* - signsTwice: a governor signs again when more logs arrive.             *)
(* - keepsSigners: the RESUME removes nobody.                              *)
(* - noReceipts: the resume slot is empty.                                 *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Correct,       \* the replicas that follow the protocol
    Byzantine,     \* the other replicas
    F,             \* the tolerated number of Byzantine replicas in epoch 0
    Governors,     \* the correct governors
    ByzGovernors,  \* the number of additional, Byzantine governors
    Threshold,     \* the number of signatures that a RESUME needs
    WaitForAll,    \* whether governors wait for the logs of all correct replicas
    Commands,
    MaxSlots,      \* the maximum length of a log, without its resume slot
    K,             \* every K-th slot is a checkpoint
    Variant

ASSUME /\ {F, ByzGovernors, MaxSlots} \subseteq Nat
       /\ {Threshold, K} \subseteq Nat \ {0}
       /\ WaitForAll \in BOOLEAN
       /\ Correct \cap Byzantine = {}
       /\ Variant \in {"published", "repaired", "oneGovernor", "signsTwice", "keepsSigners", "noReceipts"}

VARIABLES
    log,      \* per correct replica: its slots, as records [epoch, commands]
    final,    \* the logs that have a certificate
    halted,   \* per halted replica: its HaltProof, a set of two logs; else {}
    reports,  \* the answers of halted replicas to governors: records [replica, log, proof]
    signed,   \* per correct governor: the RESUMEs that it has signed
    adopted   \* per correct replica: the set of the RESUMEs that it has adopted

vars == <<log, final, halted, reports, signed, adopted>>

Min(a, b) == IF a < b THEN a ELSE b
Prefix(s, k) == SubSeq(s, 1, k)
IsPrefix(s, t) == Len(s) <= Len(t) /\ s = Prefix(t, Len(s))
Compatible(s, t) == IsPrefix(s, t) \/ IsPrefix(t, s)
Longest(logs) == CHOOSE s \in logs : \A t \in logs : Len(t) <= Len(s)
CommandsAbove(s, k) == UNION {s[i].commands : i \in k + 1 .. Len(s)}

Epoch(r) == Cardinality(adopted[r])
Removed(r) == UNION {body.removed : body \in adopted[r]}
FinalIn(e) == {s \in final : s[Len(s)].epoch = e}

(* The quorum size of the replicas that remain. *)
QuorumSize(removed) ==
    LET n == Cardinality((Correct \cup Byzantine) \ removed)
    IN  (n + Min(F, (n - 1) \div 3)) \div 2 + 1

TypeOK ==
    /\ \A r \in Correct : log[r] \in Seq([epoch : 0..Epoch(r), commands : SUBSET Commands])
    /\ halted \in [Correct -> SUBSET final]
    /\ \A report \in reports : report.log \in final \cup {<<>>}
    /\ \A g \in Governors : \A body \in signed[g] : body.removed \subseteq Byzantine
    /\ \A r \in Correct : Epoch(r) <= 1

Init ==
    /\ log = [r \in Correct |-> <<>>]
    /\ final = {}
    /\ halted = [r \in Correct |-> {}]
    /\ reports = {}
    /\ signed = [g \in Governors |-> {}]
    /\ adopted = [r \in Correct |-> {}]

(* The voters and the Byzantine members certify command m for the slot after the log of r. *)
Decide(r, voters, m) ==
    LET longer == Append(log[r], [epoch |-> Epoch(r), commands |-> {m}])
    IN  /\ r \in voters
        /\ \A p \in voters : halted[p] = {} /\ log[p] = log[r]
        /\ Cardinality(voters \cup (Byzantine \ Removed(r))) >= QuorumSize(Removed(r))
        /\ Len(log[r]) < MaxSlots + Epoch(r)
        /\ m \notin CommandsAbove(log[r], 0)
        /\ log' = [p \in Correct |-> IF p \in voters THEN longer ELSE log[p]]
        /\ final' = final \cup {longer}
        /\ UNCHANGED <<halted, reports, signed, adopted>>

Proofs(e) == {p \in {{s, t} : s, t \in FinalIn(e)} : \E s, t \in p : Len(s) = Len(t) /\ s # t}

Halt(r) ==
    /\ halted[r] = {}
    /\ \E p \in Proofs(Epoch(r)) :
          /\ halted' = [halted EXCEPT ![r] = p]
          /\ reports' = IF Epoch(r) = 0 THEN reports \cup {[replica |-> r, log |-> log[r], proof |-> p]}
                        ELSE reports
    /\ UNCHANGED <<log, final, signed, adopted>>

---------------------------------------------------------------------------
Rollback == [base |-> <<>>, cut |-> <<>>, superseded |-> {}, removed |-> {}]

(* The RESUME for these reports. It is a function of them, so governors need not talk. *)
Body(evidence) ==
    LET logs == UNION {{report.log} \cup report.proof : report \in evidence}
        prefixes == UNION {{Prefix(s, k) : k \in 0..Len(s)} : s \in logs}
        cut == Longest({s \in prefixes : \A t \in logs : Compatible(s, t)})
    IN  IF Variant = "published" THEN Rollback
        ELSE [base |-> Prefix(cut, Len(cut) - (Len(cut) % K)),
              cut |-> cut,
              superseded |-> UNION {CommandsAbove(s, Len(cut)) : s \in logs},
              removed |-> IF Variant = "keepsSigners" THEN {} ELSE Byzantine]

Sign(g) ==
    /\ signed[g] = {} \/ Variant = "signsTwice"
    /\ \E evidence \in SUBSET reports \ {{}} :
          /\ WaitForAll => {report.replica : report \in evidence} = Correct
          /\ signed' = [signed EXCEPT ![g] = @ \cup {Body(evidence)}]
    /\ UNCHANGED <<log, final, halted, reports, adopted>>

(* The valid RESUMEs. Rollback stands for all that only Byzantine governors sign. *)
Certified ==
    {body \in {Rollback} \cup UNION {signed[g] : g \in Governors} :
        ByzGovernors + Cardinality({g \in Governors : body \in signed[g]})
            >= IF Variant = "oneGovernor" THEN 1 ELSE Threshold}

(* The replica loads the base, replays the slots up to the cut, and executes the resume slot. *)
Resume(r) ==
    /\ halted[r] # {} /\ Epoch(r) = 0
    /\ \E body \in Certified :
          LET replayed == SubSeq(body.cut, Len(body.base) + 1, Len(body.cut))
              receipts == IF Variant = "noReceipts" THEN {} ELSE body.superseded
          IN  /\ log' = [log EXCEPT ![r] = Append(body.base \o replayed, [epoch |-> 1, commands |-> receipts])]
              /\ adopted' = [adopted EXCEPT ![r] = {body}]
    /\ halted' = [halted EXCEPT ![r] = {}]
    /\ UNCHANGED <<final, reports, signed>>

Next ==
    \/ \E r \in Correct, voters \in SUBSET Correct, m \in Commands : Decide(r, voters, m)
    \/ \E r \in Correct : Halt(r) \/ Resume(r)
    \/ \E g \in Governors : Sign(g)

(* Each of these steps can happen only a few times, so one condition is fair to all. *)
Fairness == WF_vars((\E r \in Correct : Halt(r) \/ Resume(r)) \/ \E g \in Governors : Sign(g))

Spec == Init /\ [][Next]_vars /\ Fairness

---------------------------------------------------------------------------
Resumed == {r \in Correct : Epoch(r) = 1}

(* Genesis and the stable checkpoints. *)
Trusted == {<<>>} \cup {s \in FinalIn(0) : Len(s) % K = 0}

(* The final logs of epoch 0 that no certificate contradicts. *)
Uncontested == {s \in FinalIn(0) : \A t \in FinalIn(0) : Compatible(s, t)}

(* A replica resumes from a trusted state, and keeps every uncontested final slot. *)
I4 == \A r \in Correct : \A body \in adopted[r] :
          /\ body.base \in Trusted
          /\ IsPrefix(body.base, body.cut) /\ IsPrefix(body.cut, log[r])
          /\ \A s \in Uncontested : IsPrefix(s, body.cut)

(* The new epoch has at most one valid RESUME. *)
EpochUnique == Cardinality(Certified) <= 1

(* Every command that was final keeps an outcome: its event, or a receipt. It needs WaitForAll. *)
NothingVanishes == \A r \in Resumed, s \in FinalIn(0) : CommandsAbove(s, 0) \subseteq CommandsAbove(log[r], 0)

NoSecondFork == Proofs(1) = {}

(* After a halt, all correct replicas eventually run in the new epoch. It needs WaitForAll. *)
Resumes == (\E r \in Correct : halted[r] # {}) ~> \A r \in Correct : r \in Resumed /\ halted[r] = {}

(* A witness: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverServesAgain == ~(Uncontested # {} /\ FinalIn(1) # {})
=============================================================================
