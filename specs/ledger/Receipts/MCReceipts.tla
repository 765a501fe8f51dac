----------------------------- MODULE MCReceipts -----------------------------
(* The configurations give all constants directly. *)
EXTENDS Receipts
=============================================================================
