--------------------------- MODULE MCMtorAlgebra ----------------------------
(* The configurations give all constants directly. *)
EXTENDS MtorAlgebra
=============================================================================
