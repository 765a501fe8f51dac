---------------------------- MODULE PhoenixStore ----------------------------
(***************************************************************************)
(* The durability of events that clients see, under crashes and faulty     *)
(* stores: operator Phoenix and invariant S2 of the Nocturne paper.        *)
(*                                                                         *)
(* Claims: NOC-021, NOC-038; flaw FN-12.                                   *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* All ledgers are prefixes of one sequence (XavierPBFT checks that), so a *)
(* ledger is represented by its length. A replica sends an ANCHOR when its *)
(* store acknowledges an event. A faulty store acknowledges from its       *)
(* cache, and may lose the tail of its disk. A Byzantine replica anchors   *)
(* everything.                                                             *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: every store acknowledges from its cache. One               *)
(*   acknowledgement makes an event visible. It becomes final by age       *)
(*   alone.                                                                *)
(* - repaired: a correct store acknowledges from disk. An event is visible *)
(*   with F + 1 ANCHORs, and final with Q.                                 *)
(* - showFirst: published, but the replica does not wait for its store.    *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Correct,       \* the replicas that follow the protocol
    FaultyStores,  \* the correct replicas whose stores are faulty
    ByzCount,      \* the number of additional, Byzantine replicas
    F,             \* the tolerated total of faulty stores and Byzantine replicas
    Q,             \* the quorum size
    MaxEvents,     \* the number of events to decide
    MaxCrashes,    \* the maximum total number of crashes
    Variant        \* "published", "repaired" or "showFirst"

ASSUME /\ FaultyStores \subseteq Correct
       /\ {ByzCount, F, Q, MaxEvents, MaxCrashes} \subseteq Nat
       /\ Variant \in {"published", "repaired", "showFirst"}

VARIABLES
    certs,       \* the number of events with a commit certificate
    cache,       \* per replica: the number of events written to its store
    disk,        \* per replica: the number of events on disk
    anchored,    \* per replica: the number of events acknowledged and anchored
    shown,       \* the number of events visible to the client
    shownFinal,  \* the number of events shown as final
    up,          \* the running replicas
    crashes      \* the remaining crashes

vars == <<certs, cache, disk, anchored, shown, shownFinal, up, crashes>>

n == Cardinality(Correct) + ByzCount

Height == 0..MaxEvents

TypeOK ==
    /\ certs \in Height
    /\ {cache, disk, anchored} \subseteq [Correct -> Height]
    /\ \A r \in Correct : disk[r] <= cache[r] /\ cache[r] <= certs
    /\ {shown, shownFinal} \subseteq Height
    /\ up \subseteq Correct
    /\ crashes \in 0..MaxCrashes

Init ==
    /\ certs = 0
    /\ cache = [r \in Correct |-> 0]
    /\ disk = [r \in Correct |-> 0]
    /\ anchored = [r \in Correct |-> 0]
    /\ shown = 0
    /\ shownFinal = 0
    /\ up = Correct
    /\ crashes = MaxCrashes

Decide ==
    /\ certs < MaxEvents
    /\ certs' = certs + 1
    /\ UNCHANGED <<cache, disk, anchored, shown, shownFinal, up, crashes>>

(* The replica writes the first certified event that its store lacks. *)
Persist(r) ==
    /\ r \in up
    /\ cache[r] < certs
    /\ cache' = [cache EXCEPT ![r] = @ + 1]
    /\ UNCHANGED <<certs, disk, anchored, shown, shownFinal, up, crashes>>

(* The next cached event reaches the disk. *)
Flush(r) ==
    /\ disk[r] < cache[r]
    /\ disk' = [disk EXCEPT ![r] = @ + 1]
    /\ UNCHANGED <<certs, cache, anchored, shown, shownFinal, up, crashes>>

Acknowledged(r, height) ==
    /\ r \in up
    /\ anchored[r] < height
    /\ anchored' = [anchored EXCEPT ![r] = height]
    /\ UNCHANGED <<certs, cache, disk, shown, shownFinal, up, crashes>>

(* The store acknowledges the events on its disk. *)
Anchor(r) == Acknowledged(r, disk[r])

(* The store acknowledges the events in its volatile cache. *)
CacheAck(r) ==
    /\ Variant # "repaired" \/ r \in FaultyStores
    /\ Acknowledged(r, cache[r])

(* A faulty store loses its last durable event, and all later ones. *)
Truncate(r) ==
    /\ r \in FaultyStores
    /\ disk[r] > 0
    /\ disk' = [disk EXCEPT ![r] = @ - 1]
    /\ cache' = [cache EXCEPT ![r] = disk[r] - 1]
    /\ UNCHANGED <<certs, anchored, shown, shownFinal, up, crashes>>

Crash(r) ==
    /\ r \in up
    /\ crashes > 0
    /\ up' = up \ {r}
    /\ cache' = [cache EXCEPT ![r] = disk[r]]
    /\ crashes' = crashes - 1
    /\ UNCHANGED <<certs, disk, anchored, shown, shownFinal>>

Restart(r) ==
    /\ r \notin up
    /\ up' = up \cup {r}
    /\ UNCHANGED <<certs, cache, disk, anchored, shown, shownFinal, crashes>>

(* The number of replicas that have anchored at least `height` events. *)
Anchors(height) == ByzCount + Cardinality({r \in Correct : anchored[r] >= height})

Show ==
    /\ shown < MaxEvents
    /\ CASE Variant = "published" -> \E r \in up : anchored[r] > shown
         [] Variant = "showFirst" -> certs > shown /\ up # {}
         [] Variant = "repaired" -> Anchors(shown + 1) >= F + 1
    /\ shown' = shown + 1
    /\ UNCHANGED <<certs, cache, disk, anchored, shownFinal, up, crashes>>

ShowFinal ==
    /\ shownFinal < shown
    /\ Variant = "repaired" => Anchors(shownFinal + 1) >= Q
    /\ shownFinal' = shownFinal + 1
    /\ UNCHANGED <<certs, cache, disk, anchored, shown, up, crashes>>

Next ==
    \/ Decide
    \/ Show
    \/ ShowFinal
    \/ \E r \in Correct : \/ Persist(r) \/ Flush(r) \/ Anchor(r) \/ CacheAck(r)
                          \/ Truncate(r) \/ Crash(r) \/ Restart(r)

Fairness ==
    /\ WF_vars(Show)
    /\ WF_vars(ShowFinal)
    /\ \A r \in Correct : WF_vars(Persist(r)) /\ WF_vars(Flush(r)) /\ WF_vars(Anchor(r)) /\ WF_vars(Restart(r))

Spec == Init /\ [][Next]_vars /\ Fairness

---------------------------------------------------------------------------
Sound == Correct \ FaultyStores

Stored(replicas, height) == Cardinality({r \in replicas : disk[r] >= height})

(* The paper's S2: some store has acknowledged every visible event. *)
S2_pub == shown > 0 => \E r \in Correct : anchored[r] >= shown

(* Every visible event is durable in a correct store. *)
S2 == shown > 0 => Stored(Sound, shown) > 0

(* Every final event is durable in Q - F correct stores. *)
S2f == shownFinal > 0 => Stored(Sound, shownFinal) >= Q - F

(* Every quorum has a durable copy of every final event. *)
Durability == shownFinal > 0 => Stored(Correct, shownFinal) > n - Q

(* Every decided event is eventually final. *)
Finalises == \A k \in 1..MaxEvents : certs >= k ~> shownFinal >= k

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverFinalOnAll == ~(shownFinal = MaxEvents /\ crashes = 0 /\ up = Correct)
NeverLostAndFinal == ~(shownFinal > 0 /\ \E r \in FaultyStores : disk[r] < anchored[r] /\ cache[r] < shownFinal)
=============================================================================
