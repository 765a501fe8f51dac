-------------------------- MODULE MCRaftMembership --------------------------
(* The configurations set all constants directly. *)
EXTENDS RaftMembership
=============================================================================
