------------------------------ MODULE HardHalt ------------------------------
(***************************************************************************)
(* When replicas stop, and whom they blame: the Hard Halt of section 5.2   *)
(* of the Nocturne paper.                                                  *)
(*                                                                         *)
(* Claims: NOC-026, NOC-052, NOC-053; flaw FN-14.                          *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* The module covers one slot. A correct replica signs one value in each   *)
(* view, and follows the rule of the view change. A Byzantine replica      *)
(* signs everything. A HaltProof is two certificates of this epoch and one *)
(* view, for different values. ANCHORs and checkpoints are the case of a   *)
(* single view.                                                            *)
(*                                                                         *)
(* Certificates of different views can conflict too, but a correct replica *)
(* may have signed both. To name the guilty ones takes the NEWVIEW between *)
(* them, which is not modelled.                                            *)
(*                                                                         *)
(* A tick lasts as long as the longest delay after GST. A halted replica   *)
(* sends its proof at once, and again on every tick.                       *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: a client that equivocates halts a replica, and so does a   *)
(*   HALT without a proof.                                                 *)
(* - repaired: only a valid HaltProof halts a replica.                     *)
(* - anyEpoch: the certificates may be from an earlier epoch.              *)
(* - anyView: the certificates may be from different views.                *)
(* - sendOnce: a halted replica does not repeat its proof.                 *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Correct,    \* the replicas that follow the protocol
    Byzantine,  \* the other replicas; there may be more than F
    F,          \* the tolerated number of Byzantine replicas
    Q,          \* the quorum size
    Values,     \* the digests that replicas may sign
    MaxView,    \* the last view
    Variant

ASSUME /\ {F, Q, MaxView} \subseteq Nat
       /\ Correct \cap Byzantine = {}
       /\ Variant \in {"published", "repaired", "anyEpoch", "anyView", "sendOnce"}

VARIABLES
    view,    \* per correct replica: its view
    votes,   \* per correct replica: the pairs of view and value that it has signed
    halted,  \* the correct replicas in DEGRADED_HARD
    proof,   \* per correct replica: the certificates that halted it
    net,     \* the HALT messages in flight: records [to, proof]
    gst,     \* whether the network has stabilised
    waited   \* the number of ticks since both GST and the first halt, up to 2

vars == <<view, votes, halted, proof, net, gst, waited>>

Views == 0..MaxView
Quorums == {S \in SUBSET (Correct \cup Byzantine) : Cardinality(S) = Q}

(* The certificates that anyone can assemble in this epoch, which is epoch 1. *)
Certificates ==
    {c \in [epoch : {1}, view : Views, value : Values, signers : Quorums] :
        \A r \in c.signers \cap Correct : <<c.view, c.value>> \in votes[r]}

(* Epoch 0 ended in a fork of this slot. Its certificates are still around. *)
OldCertificates == [epoch : {0}, view : {0}, value : Values, signers : {CHOOSE S \in Quorums : TRUE}]

IsValid(p) ==
    /\ \E a, b \in p : a.value # b.value
    /\ Variant = "anyEpoch" \/ \A a \in p : a.epoch = 1
    /\ Variant = "anyView" \/ \A a, b \in p : a.view = b.view

(* The replicas that a proof names: those that signed both certificates. *)
Named(p) == {r \in Correct \cup Byzantine : \A c \in p : r \in c.signers}

TypeOK ==
    /\ view \in [Correct -> Views]
    /\ votes \in [Correct -> SUBSET (Views \X Values)]
    /\ halted \subseteq Correct
    /\ \A r \in Correct : Cardinality(proof[r]) \in {0, 2}
    /\ \A m \in net : m.to \in Correct \ halted
    /\ gst \in BOOLEAN
    /\ waited \in 0..2

Init ==
    /\ view = [r \in Correct |-> 0]
    /\ votes = [r \in Correct |-> {}]
    /\ halted = {}
    /\ proof = [r \in Correct |-> {}]
    /\ net = {}
    /\ gst = FALSE
    /\ waited = 0

(* For each earlier view, a quorum has left it and reports no vote for another value. *)
IsSafe(v, x) ==
    \A u \in 0..v - 1 : \E S \in Quorums : \A r \in S \cap Correct :
        view[r] > u /\ \A y \in Values \ {x} : <<u, y>> \notin votes[r]

Vote(r, x) ==
    /\ r \notin halted
    /\ \A y \in Values : <<view[r], y>> \notin votes[r]
    /\ IsSafe(view[r], x)
    /\ votes' = [votes EXCEPT ![r] = @ \cup {<<view[r], x>>}]
    /\ UNCHANGED <<view, halted, proof, net, gst, waited>>

ChangeView(r) ==
    /\ r \notin halted
    /\ view[r] < MaxView
    /\ view' = [view EXCEPT ![r] = @ + 1]
    /\ UNCHANGED <<votes, halted, proof, net, gst, waited>>

(* Messages to halted replicas have no effect, so they are left out. *)
Halt(r, p) ==
    /\ r \notin halted
    /\ halted' = halted \cup {r}
    /\ proof' = [proof EXCEPT ![r] = p]
    /\ net' = {m \in net : m.to # r} \cup [to : Correct \ halted', proof : {p}]
    /\ UNCHANGED <<view, votes, gst, waited>>

OnHalt(r, p) == (Variant = "published" \/ IsValid(p)) /\ Halt(r, p)

(* A replica gets any two certificates from anybody. *)
Offer ==
    LET known == Certificates \cup OldCertificates
    IN  \E p \in {{a, b} : a, b \in known} :
            Cardinality(p) = 2 /\ IsValid(p) /\ \E r \in Correct : Halt(r, p)

BareHalt(r) == Byzantine # {} /\ OnHalt(r, {})

(* A client signs two commands with one number. The repaired ledger answers with a receipt. *)
ClientEquivocates(r) == Variant = "published" /\ Halt(r, {})

Deliver(m) == OnHalt(m.to, m.proof)

Lose(m) ==
    /\ ~gst
    /\ net' = net \ {m}
    /\ UNCHANGED <<view, votes, halted, proof, gst, waited>>

Stabilise ==
    /\ gst' = TRUE
    /\ UNCHANGED <<view, votes, halted, proof, net, waited>>

(* A tick cannot pass while a message is in flight. Ticks before the first halt change nothing. *)
Tick ==
    /\ halted # {}
    /\ net = {}
    /\ net' = IF Variant = "sendOnce" THEN {}
              ELSE [to : Correct \ halted, proof : {proof[r] : r \in halted}]
    /\ waited' = IF gst /\ waited < 2 THEN waited + 1 ELSE waited
    /\ UNCHANGED <<view, votes, halted, proof, gst>>

Next ==
    \/ \E r \in Correct : ChangeView(r) \/ \E x \in Values : Vote(r, x)
    \/ Offer
    \/ \E r \in Correct : BareHalt(r) \/ ClientEquivocates(r)
    \/ \E m \in net : Deliver(m) \/ Lose(m)
    \/ Stabilise
    \/ Tick

Spec == Init /\ [][Next]_vars

---------------------------------------------------------------------------
(* A correct replica halts only if the fault bound is exceeded. *)
NoFalseHalt == halted # {} => Cardinality(Byzantine) > F

(* A proof names at least F + 1 replicas, and all of them are Byzantine. *)
Accountable ==
    \A r \in halted : /\ proof[r] # {}
                      /\ Cardinality(Named(proof[r])) > F
                      /\ Named(proof[r]) \subseteq Byzantine

(* After GST, all correct replicas halt within two message delays of the first. *)
HaltSpreads == waited = 2 => halted = Correct

(* A witness: a violation shows that a halt is reachable, and that one delay is not enough. *)
NeverSlowHalt == waited = 1 => halted = Correct
=============================================================================
