---------------------------- MODULE MCRtaAttest -----------------------------
(* The configurations give all constants directly. *)
EXTENDS RtaAttest
=============================================================================
