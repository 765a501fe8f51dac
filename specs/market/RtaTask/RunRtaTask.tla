----------------------------- MODULE RunRtaTask -----------------------------
(* RtaTask for the steps of the system compute-market, in which a client may submit any task. *)
EXTENDS RtaTask

AnyTask == [id : Nat, client : Clients, realm : {"chat", "vision", "speech", "code"}, limit : Int]
AnyCost == Nat
=============================================================================
