---------------------------- MODULE HysteresisPub ----------------------------
(***************************************************************************)
(* The circuit breaker that switches a replica between the modes SYNC_WS   *)
(* (normal operation), SYNC_FV and DEGRADED.                               *)
(*                                                                         *)
(* Claims: NOC-004, NOC-081, NOC-083 to NOC-086; flaws FN-09, FN-10.       *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: the code in section 7.2 of the Nocturne paper. It uses the *)
(*   total number of failures and the time since the last one. Initially   *)
(*   that time is large. It ignores the current mode, and never selects    *)
(*   SYNC_WS.                                                              *)
(* - repaired: counts the failures in a sliding window, stays in each mode *)
(*   for a minimum time, and recovers in two stages. Only one replica's    *)
(*   local decision is modelled.                                           *)
(*                                                                         *)
(* Time is unbounded. The state space is finite because each timer         *)
(* saturates at its threshold. The breaker is polled after every tick.     *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Theta,        \* the breaker trips above this number of failures
    Down,         \* a window with at most this number of failures is calm
    Duration,     \* published: threshold_duration
    Recovery,     \* published: recovery_duration; repaired: the length of each recovery stage
    Hold,         \* repaired: the minimum time between two mode changes
    Window,       \* the length of the sliding window, in ticks
    MaxFailures,  \* the maximum total number of failures
    Variant       \* "published" or "repaired"

ASSUME /\ {Theta, Down, Duration, Recovery, Hold, MaxFailures} \subseteq Nat
       /\ Window \in Nat \ {0}
       /\ Down < Theta
       /\ Variant \in {"published", "repaired"}

VARIABLES
    mode,    \* the current mode
    fails,   \* the total number of failures
    age,     \* the time since the last failure
    window,  \* the number of failures in each recent tick, newest first
    dwell,   \* the time since the last change of mode
    calm,    \* the time for which the window has had at most Down failures
    quiet,   \* the time for which the window has had no failure
    polled   \* whether the breaker has run since the last tick or failure

vars == <<mode, fails, age, window, dwell, calm, quiet, polled>>

Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b

Ancient == Max(Duration, Recovery) + 1

RECURSIVE Sum(_, _)
Sum(w, i) == IF i = 0 THEN 0 ELSE w[i] + Sum(w, i - 1)

Weight == Sum(window, Window)

TypeOK ==
    /\ mode \in {"SYNC_WS", "SYNC_FV", "DEGRADED"}
    /\ fails \in 0..MaxFailures
    /\ age \in 0..Ancient
    /\ window \in [1..Window -> 0..MaxFailures]
    /\ dwell \in 0..Hold
    /\ {calm, quiet} \subseteq 0..Recovery
    /\ polled \in BOOLEAN

Init ==
    /\ mode = "SYNC_WS"
    /\ fails = 0
    /\ age = Ancient
    /\ window = [i \in 1..Window |-> 0]
    /\ dwell = 0
    /\ calm = 0
    /\ quiet = 0
    /\ polled = FALSE

Fail ==
    /\ fails < MaxFailures
    /\ fails' = fails + 1
    /\ age' = 0
    /\ window' = [window EXCEPT ![1] = @ + 1]
    /\ calm' = IF Weight' > Down THEN 0 ELSE calm
    /\ quiet' = 0
    /\ polled' = FALSE
    /\ UNCHANGED <<mode, dwell>>

Tick ==
    /\ polled
    /\ age' = Min(age + 1, Ancient)
    /\ window' = [i \in 1..Window |-> IF i = 1 THEN 0 ELSE window[i - 1]]
    /\ dwell' = Min(dwell + 1, Hold)
    /\ calm' = IF Weight' > Down THEN 0 ELSE Min(calm + 1, Recovery)
    /\ quiet' = IF Weight' > 0 THEN 0 ELSE Min(quiet + 1, Recovery)
    /\ polled' = FALSE
    /\ UNCHANGED <<mode, fails>>

---------------------------------------------------------------------------
Published ==
    IF fails > Theta /\ age > Duration THEN "DEGRADED"
    ELSE IF fails = 0 /\ age > Recovery THEN "SYNC_FV"
    ELSE mode

Repaired ==
    IF dwell < Hold THEN mode
    ELSE IF mode # "DEGRADED" /\ Weight > Theta THEN "DEGRADED"
    ELSE IF mode = "DEGRADED" /\ calm >= Recovery THEN "SYNC_FV"
    ELSE IF mode = "SYNC_FV" /\ quiet >= Recovery THEN "SYNC_WS"
    ELSE mode

Poll ==
    /\ ~polled
    /\ mode' = IF Variant = "published" THEN Published ELSE Repaired
    /\ dwell' = IF mode' # mode THEN 0 ELSE dwell
    /\ polled' = TRUE
    /\ UNCHANGED <<fails, age, window, calm, quiet>>

Next == Fail \/ Tick \/ Poll

Spec == Init /\ [][Next]_vars /\ WF_vars(Tick) /\ WF_vars(Poll)

---------------------------------------------------------------------------
(* After too many failures in the window, and the hold time, the mode is not SYNC_WS. *)
TripsInBurst == polled /\ Weight > Theta /\ dwell >= Hold => mode # "SYNC_WS"

(* DEGRADED is entered only after too many failures in the window. *)
TripsOnlyInBurst == [][mode # "DEGRADED" /\ mode' = "DEGRADED" => Weight > Theta]_vars

NeverFVfromHealthy == fails = 0 => mode = "SYNC_WS"

NoFlap == [][mode' # mode => dwell >= Hold]_vars

(* Two flaws, stated as properties. They hold for the published breaker. *)
DegAbsorbing == [][mode = "DEGRADED" => mode' = "DEGRADED"]_vars
NoReturnWS == [][mode # "SYNC_WS" => mode' # "SYNC_WS"]_vars

ModeReturn == mode = "DEGRADED" ~> mode = "SYNC_WS"
=============================================================================
