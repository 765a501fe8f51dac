---------------------------- MODULE MCMtorMerge -----------------------------
(* Four nodes split 3 + 1 or 2 + 2. Each side has one origin. *)
EXTENDS MtorMerge

MCIntents == {[origin |-> 1, time |-> 2], [origin |-> 4, time |-> 1]}
=============================================================================
