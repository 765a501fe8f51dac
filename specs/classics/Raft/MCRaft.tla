------------------------------- MODULE MCRaft -------------------------------
(* The configurations set all constants directly. *)
EXTENDS Raft
=============================================================================
