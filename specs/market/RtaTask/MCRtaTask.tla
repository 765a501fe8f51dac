----------------------------- MODULE MCRtaTask ------------------------------
(* One client and two workers. Only w1 serves vision. *)
EXTENDS RtaTask

CONSTANTS c, w1, w2, Budget

Chat == [id |-> 1, client |-> c, realm |-> "chat", limit |-> 2]
Vision == [id |-> 2, client |-> c, realm |-> "vision", limit |-> 1]
Negative == [id |-> 3, client |-> c, realm |-> "chat", limit |-> -1]

MCOne == {Chat}
MCTwo == {Chat, Vision}
MCDeclined == {[Vision EXCEPT !.limit = 2], Negative}
MCRealms == [w \in Workers |-> IF w = w1 THEN {"chat", "vision"} ELSE {"chat"}]
MCAsk == [w \in Workers |-> IF w = w1 THEN 1 ELSE 2]
MCFunds == [a \in Accounts |-> IF a = c THEN Budget ELSE 0]
=============================================================================
