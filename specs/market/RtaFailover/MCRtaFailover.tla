--------------------------- MODULE MCRtaFailover ----------------------------
(* The configurations give all constants directly. *)
EXTENDS RtaFailover
=============================================================================
