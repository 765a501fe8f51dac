---------------------------- MODULE RunXavierPBFT ----------------------------
(* XavierPBFT for the steps of the system nocturne, in which a batch is its digest. *)
EXTENDS XavierPBFT

Digests == STRING
=============================================================================
