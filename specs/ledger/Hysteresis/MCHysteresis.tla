---------------------------- MODULE MCHysteresis ----------------------------
(* Two environments for the replicas 1 to Cardinality(Correct). *)
EXTENDS Hysteresis

CONSTANT MaxFaults  \* Timely: the total number of failures, outages, lags and lost votes

VARIABLES
    turn,   \* Timely: the replica that ticks next
    faults  \* Timely: the remaining faults

allVars == <<vars, turn, faults>>

MCInit == Init /\ turn = 1 /\ faults = MaxFaults

(* Anything may happen. The safety properties are local, so it is enough to check *)
(* one replica whose peers may send any vote at any time. *)
Hostile == MCInit /\ [][Next /\ UNCHANGED <<turn, faults>>]_allVars

---------------------------------------------------------------------------
(* Replicas tick in turn. Each vote arrives, or is lost, before the next tick. Faults end. *)

InFlight == {<<r, p>> \in Correct \X Correct : r # p /\ inbox[r][p] # <<>>}

Clock ==
    /\ InFlight = {}
    /\ Tick(turn)
    /\ turn' = (turn % Cardinality(Correct)) + 1
    /\ UNCHANGED faults

Free(action) == action /\ UNCHANGED <<turn, faults>>
Fault(action) == faults > 0 /\ action /\ faults' = faults - 1 /\ UNCHANGED turn

(* Local steps commute with those of other replicas, so they happen just before the tick. *)
Local(action) == InFlight = {} /\ action

(* Deliveries commute too, so the receiver with the lowest number goes first. *)
First(link) == \A other \in InFlight : link[1] <= other[1]

Deliver == \E link \in InFlight : First(link) /\ Free(Receive(link[1], link[2]))
Repair == Local(Free(SetStore(turn, TRUE) \/ Replay(turn)))

TimelyNext ==
    \/ Clock
    \/ Deliver
    \/ Repair
    \/ Local(Free(BadMessage(turn)))
    \/ Local(Fault(Fail(turn) \/ SetStore(turn, FALSE) \/ FallBehind(turn)))
    \/ \E link \in InFlight : First(link) /\ Fault(Lose(link[1], link[2]))

Timely ==
    /\ MCInit /\ [][TimelyNext]_allVars
    /\ []<><<turn' # turn>>_allVars  \* the clocks never stop
    /\ SF_allVars(Repair)
=============================================================================
