---------------------------- MODULE RunXavierPBFT ----------------------------
(* XavierPBFT for the steps of the system nocturne, in which a batch is its digest. *)
EXTENDS XavierPBFT

Digests == STRING

(* Ordered, without enumerating all views and digests. *)
Certified(k) ==
    {m[3] : m \in {c \in UNION {commit[r] : r \in Correct} : c[2] = k /\ CommitCert(c[1], k, c[3])}}
=============================================================================
