--------------------------- MODULE MCEventLedger ----------------------------
(* One session. Command mb follows ma in its lane, but has a lower hash and an earlier clock. *)
(* Command mc is from another client, and expects no earlier event. Command md reuses the     *)
(* number of ma.                                                                              *)
EXTENDS EventLedger

Command(hash, client, number, clock, version) ==
    [hash |-> hash, client |-> client, lane |-> 0, number |-> number, session |-> "s", clock |-> clock,
     object |-> "o", version |-> version]

ma == Command(2, 1, 1, 5, -1)
mb == Command(1, 1, 2, 4, -1)
mc == Command(3, 2, 1, 6, 0)
md == Command(4, 1, 1, 7, -1)

MCSubscribers == {[client |-> 1, session |-> "s"]}

MCLane == {ma, mb}
MCEquivocation == {ma, md}
MCThree == {ma, mb, mc}
MCWrongNumbers == {ma, mb, md}
=============================================================================
