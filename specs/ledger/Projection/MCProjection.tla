---------------------------- MODULE MCProjection ----------------------------
(* The configurations set all constants directly. *)
EXTENDS Projection
=============================================================================
