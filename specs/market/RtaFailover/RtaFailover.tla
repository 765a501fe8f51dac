---------------------------- MODULE RtaFailover -----------------------------
(***************************************************************************)
(* How long RTAIOS MTOR takes to move a task away from a crashed worker:   *)
(* "fault recovery" in section 4.2 of the paper.                           *)
(*                                                                         *)
(* The module has one task that never ends, and time in ticks. Workers     *)
(* send heartbeats. The router suspects a worker after Misses periods of   *)
(* silence. It then leases the task to a worker that it does not suspect.  *)
(* RtaTask covers the leases and the payment.                              *)
(*                                                                         *)
(* Timers count up or down from an event, so the module needs no last      *)
(* tick. A tick cannot pass while a step is due.                           *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: no standby tunnel. A takeover must start a tunnel, which   *)
(*   takes 3 s in appendix A.2 of the FLATNET paper.                       *)
(* - repaired: every worker keeps a standby tunnel.                        *)
(* - sharedTimer: a heartbeat of any worker resets the timers of all.      *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Workers,     \* the workers; at least one never crashes
    Period,      \* the ticks between two heartbeats
    Misses,      \* the periods of silence after which the router suspects a worker
    Flight,      \* the longest delay of a heartbeat, in ticks
    Reroute,     \* the ticks from a suspicion to the next lease
    ColdStart,   \* the ticks to start a tunnel
    MaxCrashes,  \* the maximum number of crashes
    Variant

ASSUME /\ {Period, Misses, Flight, Reroute, ColdStart, MaxCrashes} \subseteq Nat
       /\ Flight < Period
       /\ MaxCrashes < Cardinality(Workers)
       /\ Variant \in {"published", "repaired", "sharedTimer"}

VARIABLES
    up,       \* the running workers
    since,    \* per worker: the ticks since its last heartbeat, up to Period
    flying,   \* the workers whose last heartbeat is in flight
    silence,  \* per worker: the ticks since the router heard from it, up to Timeout
    holder,   \* the set of the worker with the lease; empty while the router moves the task
    wait,     \* the ticks until the router can grant the next lease
    outage    \* the ticks since the last lease in which no running worker held it

vars == <<up, since, flying, silence, holder, wait, outage>>

Timeout == Misses * Period
Tunnel == IF Variant = "published" THEN ColdStart ELSE 0
WarmBound == Timeout + Flight + Reroute

Suspected == {w \in Workers : silence[w] = Timeout}
Min(a, b) == IF a < b THEN a ELSE b

TypeOK ==
    /\ up \cup flying \cup holder \subseteq Workers
    /\ since \in [Workers -> 0..Period]
    /\ silence \in [Workers -> 0..Timeout]
    /\ Cardinality(holder) <= 1
    /\ wait \in 0..Reroute + Tunnel
    /\ outage \in Nat

(* The workers' heartbeats need not be in step. *)
Init ==
    /\ up = Workers
    /\ since \in [Workers -> 0..Period - 1]
    /\ flying = {}
    /\ silence = since
    /\ holder = {CHOOSE w \in Workers : TRUE}
    /\ wait = 0
    /\ outage = 0

Beat(w) ==
    /\ w \in up /\ since[w] = Period
    /\ since' = [since EXCEPT ![w] = 0]
    /\ flying' = flying \cup {w}
    /\ UNCHANGED <<up, silence, holder, wait, outage>>

Hear(w) ==
    /\ w \in flying
    /\ flying' = flying \ {w}
    /\ silence' = [u \in Workers |-> IF u = w \/ Variant = "sharedTimer" THEN 0 ELSE silence[u]]
    /\ UNCHANGED <<up, since, holder, wait, outage>>

Crash(w) ==
    /\ w \in up
    /\ Cardinality(Workers \ up) < MaxCrashes
    /\ up' = up \ {w}
    /\ UNCHANGED <<since, flying, silence, holder, wait, outage>>

Suspect ==
    /\ holder \cap Suspected # {}
    /\ holder' = {}
    /\ wait' = Reroute + Tunnel
    /\ UNCHANGED <<up, since, flying, silence, outage>>

(* The new worker may have crashed too. The router finds that out in a failover of its own. *)
Lease(w) ==
    /\ holder = {} /\ wait = 0
    /\ w \notin Suspected
    /\ holder' = {w}
    /\ outage' = 0
    /\ UNCHANGED <<up, since, flying, silence, wait>>

IsDue ==
    \/ \E w \in up : since[w] = Period
    \/ \E w \in flying : since[w] = Flight
    \/ holder \cap Suspected # {}
    \/ holder = {} /\ wait = 0 /\ Suspected # Workers

Tick ==
    /\ ~IsDue
    /\ since' = [w \in Workers |-> Min(since[w] + 1, Period)]
    /\ silence' = [w \in Workers |-> Min(silence[w] + 1, Timeout)]
    /\ wait' = IF wait > 0 THEN wait - 1 ELSE 0
    /\ outage' = IF holder \cap up = {} THEN outage + 1 ELSE 0
    /\ UNCHANGED <<up, flying, holder>>

Next == Tick \/ Suspect \/ \E w \in Workers : Beat(w) \/ Hear(w) \/ Crash(w) \/ Lease(w)

Spec == Init /\ [][Next]_vars /\ WF_vars(Next)

---------------------------------------------------------------------------
(* After its worker crashes, the task has a new lease within a bound. A cold tunnel adds its start. *)
R4 == outage <= WarmBound + Tunnel

(* The paper's figure leaves no time to start a tunnel. *)
AsFastAsWarm == outage <= WarmBound

(* The router suspects no running worker. *)
NoFalseSuspicion == Suspected \cap up = {}

(* The task ends up at a running worker. So R4 does not hold merely because time stops. *)
Recovers == <>[](holder \cap up # {})

(* A witness: a failover can take the whole bound. *)
NeverAtBound == outage < WarmBound + Tunnel
=============================================================================
