--------------------------- MODULE MCEventLedger ----------------------------
(* One session. Command mb follows ma in its lane, but has a lower hash and an earlier clock. *)
(* Command mc is from another client. Command md reuses the number of ma. *)
EXTENDS EventLedger

Command(hash, lane, number, clock) ==
    [hash |-> hash, lane |-> lane, number |-> number, session |-> "s", clock |-> clock]

ma == Command(2, 1, 1, 5)
mb == Command(1, 1, 2, 4)
mc == Command(3, 2, 1, 6)
md == Command(4, 1, 1, 7)

(* Command mc expects an empty session. *)
MCAdmits(m, events) == m = mc => events = <<>>

MCLane == {ma, mb}
MCEquivocation == {ma, md}
MCThree == {ma, mb, mc}
=============================================================================
