---------------------------- MODULE MCShadowcat -----------------------------
(* The configurations give all constants directly. *)
EXTENDS Shadowcat
=============================================================================
