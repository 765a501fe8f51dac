----------------------------- MODULE WritePath ------------------------------
(***************************************************************************)
(* The order in which a gateway validates, persists, signs and broadcasts  *)
(* a command. Can a crash leave a record unsigned, or never broadcast?     *)
(*                                                                         *)
(* Claims: NOC-023, NOC-038, NOC-089; flaw FN-11.                          *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published (section 8.1 of the Nocturne paper): validate, persist,     *)
(*   sign, broadcast. A retry of a stored command is dropped as a          *)
(*   duplicate, so a crash can leave a record unsigned for ever.           *)
(* - appendixB: validate, sign, persist, broadcast. A crash can lose the   *)
(*   broadcast.                                                            *)
(* - repaired: validate, order, persist, sign, broadcast. Ordering yields  *)
(*   a certificate, which is stored with the record. Signing creates the   *)
(*   ANCHOR. Recovery anchors and broadcasts all certified records.        *)
(* - signOnRestart: published, but recovery signs every unsigned record,   *)
(*   including records that an attacker wrote to the store.                *)
(* - broadcastFirst: validate, broadcast, persist, sign.                   *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    Commands,    \* the commands; clients retry each until it is stored
    Forgeries,   \* the records that an attacker writes directly to the store
    MaxCrashes,  \* the maximum number of gateway crashes
    Variant      \* "published", "appendixB", "repaired", "signOnRestart" or "broadcastFirst"

ASSUME /\ Commands \cap Forgeries = {}
       /\ MaxCrashes \in Nat
       /\ Variant \in {"published", "appendixB", "repaired", "signOnRestart", "broadcastFirst"}

VARIABLES
    pc,      \* per command: the number of completed steps (volatile)
    record,  \* per command: whether it is committed, signed and anchored
    shown,   \* the commands that were broadcast
    up,      \* whether the gateway runs
    crashes  \* the remaining crashes

vars == <<pc, record, shown, up, crashes>>

All == Commands \cup Forgeries

Steps ==
    CASE Variant \in {"published", "signOnRestart"} -> <<"validate", "persist", "sign", "broadcast">>
      [] Variant = "appendixB" -> <<"validate", "sign", "persist", "broadcast">>
      [] Variant = "repaired" -> <<"validate", "order", "persist", "sign", "broadcast">>
      [] Variant = "broadcastFirst" -> <<"validate", "broadcast", "persist", "sign">>

IsDone(c, step) == \E i \in 1..pc[c] : Steps[i] = step

(* The number of steps that precede `step`. *)
Before(step) == (CHOOSE i \in 1..Len(Steps) : Steps[i] = step) - 1

InFlight(c) == pc[c] \in 1..(Len(Steps) - 1)

TypeOK ==
    /\ pc \in [All -> 0..Len(Steps)]
    /\ record \in [All -> [committed : BOOLEAN, signed : BOOLEAN, anchored : BOOLEAN]]
    /\ shown \subseteq Commands
    /\ up \in BOOLEAN
    /\ crashes \in 0..MaxCrashes

Init ==
    /\ pc = [c \in All |-> 0]
    /\ record = [c \in All |-> [committed |-> FALSE, signed |-> FALSE, anchored |-> FALSE]]
    /\ shown = {}
    /\ up = TRUE
    /\ crashes = MaxCrashes

Due(c, step) ==
    /\ up
    /\ pc[c] < Len(Steps)
    /\ Steps[pc[c] + 1] = step
    /\ pc' = [pc EXCEPT ![c] = @ + 1]

(* Accepts a submitted command, unless it is already stored. *)
Validate(c) ==
    /\ ~record[c].committed
    /\ Due(c, "validate")
    /\ UNCHANGED <<record, shown, up, crashes>>

Order(c) ==
    /\ Due(c, "order")
    /\ UNCHANGED <<record, shown, up, crashes>>

(* Stores the record with the signatures that exist so far. *)
Persist(c) ==
    /\ Due(c, "persist")
    /\ record' = [record EXCEPT ![c].committed = TRUE, ![c].signed = IsDone(c, "sign") \/ IsDone(c, "order")]
    /\ UNCHANGED <<shown, up, crashes>>

Sign(c) ==
    /\ Due(c, "sign")
    /\ record' = CASE Variant = "repaired" -> [record EXCEPT ![c].anchored = TRUE]
                   [] Variant = "appendixB" -> record
                   [] OTHER -> [record EXCEPT ![c].signed = TRUE]
    /\ UNCHANGED <<shown, up, crashes>>

Broadcast(c) ==
    /\ Due(c, "broadcast")
    /\ shown' = shown \cup {c}
    /\ UNCHANGED <<record, up, crashes>>

Forge(c) ==
    /\ ~record[c].committed
    /\ record' = [record EXCEPT ![c].committed = TRUE]
    /\ UNCHANGED <<pc, shown, up, crashes>>

Crash ==
    /\ up
    /\ crashes > 0
    /\ up' = FALSE
    /\ crashes' = crashes - 1
    /\ pc' = [c \in All |-> 0]
    /\ UNCHANGED <<record, shown>>

Restart ==
    /\ ~up
    /\ up' = TRUE
    /\ record' = IF Variant = "signOnRestart"
                 THEN [c \in All |-> [record[c] EXCEPT !.signed = record[c].committed]]
                 ELSE record
    /\ pc' = [c \in All |-> IF Variant = "repaired" /\ record[c].committed /\ record[c].signed
                            THEN Before("sign")
                            ELSE 0]
    /\ UNCHANGED <<shown, crashes>>

Proceed(c) == Validate(c) \/ Order(c) \/ Persist(c) \/ Sign(c) \/ Broadcast(c)

Next ==
    \/ \E c \in Commands : Proceed(c)
    \/ \E c \in Forgeries : Forge(c)
    \/ Crash
    \/ Restart

Spec == Init /\ [][Next]_vars /\ WF_vars(Restart) /\ \A c \in Commands : WF_vars(Proceed(c))

---------------------------------------------------------------------------
(* Every committed record is signed, unless it is in progress. *)
Verifiable == \A c \in Commands : record[c].committed /\ ~InFlight(c) => record[c].signed

(* Every visible record is signed. *)
ShownVerifiable == \A c \in shown : record[c].signed

S2 == \A c \in shown : record[c].committed

(* No forged record is signed. *)
Authentic == \A c \in Forgeries : ~record[c].signed

(* Every visible record has an ANCHOR, a signed confirmation of durability. The paper has no such *)
(* message.                                                                                       *)
ShownAnchored == \A c \in shown : record[c].anchored

(* Every committed command is eventually broadcast. *)
ShownInTheEnd == \A c \in Commands : record[c].committed ~> c \in shown

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverAllShownAfterCrashes == ~(crashes = 0 /\ shown = Commands)
NeverForgedAndShown == ~(shown # {} /\ \E c \in Forgeries : record[c].committed)
=============================================================================
