----------------------------- MODULE MCVoteOnce -----------------------------
(* The configurations give all constants directly. *)
EXTENDS VoteOnce
=============================================================================
