-------------------------- MODULE MCNocturneSystem --------------------------
(* Two clients race for one object. The first command gets an event, and the second a receipt. *)
EXTENDS NocturneSystem

Command(client) ==
    [hash |-> client, client |-> client, lane |-> 0, number |-> 1, session |-> "s", clock |-> 0,
     object |-> "o", version |-> 0]

MCOne == {Command(1)}
MCTwo == {Command(1), Command(2)}
MCSubscribers == {[client |-> 1, session |-> "s"]}
=============================================================================
