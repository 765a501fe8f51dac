----------------------------- MODULE Hysteresis -----------------------------
(***************************************************************************)
(* The modes of the repaired replicas: the health window, the mode votes,  *)
(* and the whole table of transitions. HysteresisPub has the breaker of    *)
(* the Nocturne paper, for one replica.                                    *)
(*                                                                         *)
(* Claims: NOC-081 to NOC-083, NOC-086; flaws FN-10, FN-14.                *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Each replica counts time in its own ticks. On a tick it samples its     *)
(* health, votes, and may change its mode. Only a halt, a RESUME and a     *)
(* restart change the mode between ticks. Next assumes nothing about the   *)
(* speed of clocks or links. MCHysteresis adds the assumptions that        *)
(* ModeReturn needs.                                                       *)
(*                                                                         *)
(* Counters saturate, so time is unbounded. HardHalt and Resurrection      *)
(* decide when a HaltProof or a RESUME is valid. `--spec` checks the       *)
(* replicas of the system `nocturne` against this module.                  *)
(*                                                                         *)
(* Variants:                                                               *)
(* - repaired: the protocol.                                               *)
(* - noHold: there is no minimum time in a mode.                           *)
(* - ordersDegraded: a degraded replica still votes on batches.            *)
(* - showsEarly: a replica in SYNC_FV shows outcomes that are not final.   *)
(* - votersOnlyDegraded: a replica in SYNC_WS does not vote for recovery.  *)
(* - peerBlame: a bad message from one peer counts as a failure.           *)
(* - staleVotes: votes never expire.                                       *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Correct,    \* the replicas that follow the protocol
    Byzantine,  \* the other replicas
    Q,          \* the quorum size
    Weights,    \* the weights of the kinds of failure
    Up,         \* a window with at least this weight degrades the replica
    Down,       \* a window with at most this weight is calm
    Window,     \* the length of the health window, in ticks
    Hold,       \* the minimum number of ticks in a mode
    Recovery,   \* the number of calm ticks before SYNC_FV
    Stable,     \* the number of ticks with an empty window before SYNC_WS
    Fresh,      \* the number of the receiver's ticks for which a vote counts
    Variant

ASSUME /\ {Q, Up, Down, Hold} \cup Weights \subseteq Nat
       /\ {Window, Recovery, Stable, Fresh} \subseteq Nat \ {0}
       /\ Down < Up
       /\ Correct \cap Byzantine = {}
       /\ Variant \in {"repaired", "noHold", "ordersDegraded", "showsEarly", "votersOnlyDegraded",
                       "peerBlame", "staleVotes"}

VARIABLES      \* all are per correct replica
    mode,
    dwell,     \* the ticks since the last change of mode
    health,    \* window: the weight in each recent tick, newest first;
               \* calm, quiet: the ticks in a row with a weight of at most Down, and of 0
    heard,     \* per peer: its last vote, and the number of ticks since that arrived
    inbox,     \* per correct peer: its votes that are in flight, oldest first
    unordered, \* the correct peers whose old votes may count again
    storeUp,   \* whether the store is reachable
    replay,    \* in SYNC_FV: "pending", "done", or done but "behind" a newer stable checkpoint
    output     \* the last thing that the replica sent in its current mode

vars == <<mode, dwell, health, heard, inbox, unordered, storeUp, replay, output>>

WS == "SYNC_WS"
FV == "SYNC_FV"
Soft == "DEGRADED_SOFT"
Hard == "DEGRADED_HARD"
Off == "crashed"

(* The modes between which the breaker switches. *)
Running == {WS, FV, Soft}

(* The kinds of vote. Each implies the lower ones. *)
Alive == 1
Recover == 2
ResumeWS == 3

Peers(r) == (Correct \cup Byzantine) \ {r}

Min(a, b) == IF a < b THEN a ELSE b

RECURSIVE Sum(_)
Sum(s) == IF s = <<>> THEN 0 ELSE Head(s) + Sum(Tail(s))

Add(window, weight) == [window EXCEPT ![1] = Min(@ + weight, Up)]

Healthy == [window |-> [i \in 1..Window |-> 0], calm |-> 0, quiet |-> 0]
Expired == [kind |-> 0, age |-> Fresh]

(* After a start, peers count as alive until their first votes are due. *)
Presumed(r) == [p \in Peers(r) |-> [kind |-> Alive, age |-> 0]]

TypeOK ==
    /\ mode \in [Correct -> Running \cup {Hard, Off}]
    /\ dwell \in [Correct -> 0..Hold]
    /\ health \in [Correct -> [window : [1..Window -> 0..Up], calm : 0..Recovery, quiet : 0..Stable]]
    /\ \A r \in Correct : heard[r] \in [Peers(r) -> [kind : 0..ResumeWS, age : 0..Fresh]]
    /\ \A r \in Correct : inbox[r] \in [Correct \ {r} -> Seq(Alive..ResumeWS)]
    /\ unordered \in [Correct -> SUBSET Correct]
    /\ storeUp \in [Correct -> BOOLEAN]
    /\ replay \in [Correct -> {"pending", "done", "behind"}]
    /\ output \in [Correct -> {"nothing", "prepare", "committed", "final"}]

Init ==
    /\ mode = [r \in Correct |-> WS]
    /\ dwell = [r \in Correct |-> 0]
    /\ health = [r \in Correct |-> Healthy]
    /\ heard = [r \in Correct |-> Presumed(r)]
    /\ inbox = [r \in Correct |-> [p \in Correct \ {r} |-> <<>>]]
    /\ unordered = [r \in Correct |-> {}]
    /\ storeUp = [r \in Correct |-> TRUE]
    /\ replay = [r \in Correct |-> "pending"]
    /\ output = [r \in Correct |-> "nothing"]

Enter(r, m) ==
    /\ mode' = [mode EXCEPT ![r] = m]
    /\ dwell' = [dwell EXCEPT ![r] = 0]
    /\ replay' = [replay EXCEPT ![r] = "pending"]
    /\ output' = [output EXCEPT ![r] = "nothing"]

---------------------------------------------------------------------------
(* The tick. *)

(* Whether Q replicas vote for at least this kind, if r itself votes `own`. *)
Quorum(r, own, kind) ==
    Cardinality({p \in Peers(r) : heard[r][p].kind >= kind}) + (IF own >= kind THEN 1 ELSE 0) >= Q

(* The health at the end of the tick. A tick without a quorum of votes has weight 1. *)
Sample(r) ==
    LET window == Add(health[r].window, IF Quorum(r, Alive, Alive) THEN 0 ELSE 1)
    IN  [window |-> window,
         calm |-> IF Sum(window) <= Down THEN Min(health[r].calm + 1, Recovery) ELSE 0,
         quiet |-> IF Sum(window) = 0 THEN Min(health[r].quiet + 1, Stable) ELSE 0]

Vote(r, h) ==
    IF Sum(h.window) > Down \/ ~storeUp[r] THEN Alive
    ELSE IF Variant = "votersOnlyDegraded" /\ mode[r] = WS THEN Alive
    ELSE IF h.quiet >= Stable /\ (mode[r] = WS \/ replay[r] # "pending") THEN ResumeWS
    ELSE Recover

(* The table of transitions. *)
NextMode(r, h, vote) ==
    IF dwell[r] + 1 < Hold /\ Variant # "noHold" THEN mode[r]
    ELSE CASE mode[r] \in {WS, FV} /\ Sum(h.window) >= Up -> Soft
           [] mode[r] = Soft /\ h.calm >= Recovery /\ storeUp[r] /\ Quorum(r, vote, Recover) -> FV
           [] mode[r] = FV /\ h.quiet >= Stable /\ replay[r] = "done" /\ Quorum(r, vote, ResumeWS) -> WS
           [] OTHER -> mode[r]

Older(vote) ==
    IF vote.age + 1 < Fresh THEN [vote EXCEPT !.age = @ + 1]
    ELSE IF Variant = "staleVotes" THEN [vote EXCEPT !.age = Fresh]
    ELSE Expired

Tick(r) ==
    LET h == Sample(r)
        vote == Vote(r, h)
        next == NextMode(r, h, vote)
    IN  /\ mode[r] \in Running
        /\ IF next # mode[r] THEN Enter(r, next)
           ELSE dwell' = [dwell EXCEPT ![r] = Min(@ + 1, Hold)] /\ UNCHANGED <<mode, replay, output>>
        /\ health' = [health EXCEPT ![r] = [h EXCEPT !.window = <<0>> \o SubSeq(@, 1, Window - 1)]]
        /\ heard' = [heard EXCEPT ![r] = [p \in Peers(r) |-> Older(@[p])]]
        /\ inbox' = [p \in Correct |-> IF p = r THEN inbox[p] ELSE [inbox[p] EXCEPT ![r] = Append(@, vote)]]
        /\ UNCHANGED <<unordered, storeUp>>

---------------------------------------------------------------------------
(* Between ticks. *)

Hear(r, p, kind) ==
    /\ mode[r] \in Running
    /\ heard' = [heard EXCEPT ![r][p] = [kind |-> kind, age |-> 0]]
    /\ UNCHANGED <<mode, dwell, health, storeUp, replay, output>>

(* A vote carries its sender's tick, so the votes that it overtakes are void. *)
Receive(r, p) ==
    /\ \E i \in DOMAIN inbox[r][p] :
          /\ Hear(r, p, inbox[r][p][i])
          /\ inbox' = [inbox EXCEPT ![r][p] = SubSeq(@, i + 1, Len(@))]
    /\ UNCHANGED unordered

(* A restart loses the ticks. So a replica also accepts an old vote once the last one has expired. *)
Repeat(r, p) ==
    /\ p \in unordered[r] \/ heard[r][p] = Expired
    /\ \E kind \in Alive..ResumeWS : Hear(r, p, kind)
    /\ unordered' = [unordered EXCEPT ![r] = @ \cup {p}]
    /\ UNCHANGED inbox

Lose(r, p) ==
    /\ inbox[r][p] # <<>>
    /\ inbox' = [inbox EXCEPT ![r][p] = Tail(@)]
    /\ UNCHANGED <<mode, dwell, health, heard, unordered, storeUp, replay, output>>

ByzantineVote(r) ==
    /\ \E p \in Byzantine, kind \in Alive..ResumeWS : Hear(r, p, kind)
    /\ UNCHANGED <<inbox, unordered>>

(* A failure that F Byzantine replicas cannot cause, such as a slow store. *)
Fail(r) ==
    /\ mode[r] \in Running
    /\ \E weight \in Weights : health' = [health EXCEPT ![r].window = Add(@, weight)]
    /\ UNCHANGED <<mode, dwell, heard, inbox, unordered, storeUp, replay, output>>

(* The protocol ignores bad messages, unless two quorums may share only Byzantine replicas. *)
BadMessage(r) ==
    /\ \/ Cardinality(Byzantine) >= 2 * Q - Cardinality(Correct \cup Byzantine)
       \/ Variant = "peerBlame" /\ Byzantine # {}
    /\ Fail(r)

SetStore(r, isUp) ==
    /\ storeUp[r] # isUp
    /\ storeUp' = [storeUp EXCEPT ![r] = isUp]
    /\ UNCHANGED <<mode, dwell, health, heard, inbox, unordered, replay, output>>

SetReplay(r, status) ==
    /\ mode[r] = FV
    /\ replay' = [replay EXCEPT ![r] = status]
    /\ UNCHANGED <<mode, dwell, health, heard, inbox, unordered, storeUp, output>>

(* The replica has fetched and verified its ledger up to the highest stable checkpoint that it knows. *)
Replay(r) == replay[r] # "done" /\ SetReplay(r, "done")

(* A vote proves a stable checkpoint that the replica has not reached. *)
FallBehind(r) == replay[r] = "done" /\ SetReplay(r, "behind")

Send(r, what) ==
    /\ output' = [output EXCEPT ![r] = what]
    /\ UNCHANGED <<mode, dwell, health, heard, inbox, unordered, storeUp, replay>>

(* A PREPREPARE or a PREPARE. *)
Prepare(r) ==
    /\ mode[r] \in {WS, FV} \/ (Variant = "ordersDegraded" /\ mode[r] = Soft)
    /\ Send(r, "prepare")

Show(r) ==
    /\ mode[r] \in {WS, FV}
    /\ \E level \in {"final", "committed"} : Send(r, level)
    /\ output'[r] = "committed" => mode[r] = WS \/ Variant = "showsEarly"

(* The replica changes its mode, and forgets its health and its peers' votes. *)
Reset(r, m) ==
    /\ Enter(r, m)
    /\ health' = [health EXCEPT ![r] = Healthy]
    /\ heard' = [heard EXCEPT ![r] = Presumed(r)]
    /\ UNCHANGED <<inbox, storeUp>>

Halt(r) == mode[r] \in Running /\ Reset(r, Hard) /\ UNCHANGED unordered
Resume(r) == mode[r] = Hard /\ Reset(r, FV) /\ UNCHANGED unordered

(* A halted replica halts again after its restart, but only if it has stored the HaltProof. *)
Crash(r) == mode[r] # Off /\ Reset(r, Off) /\ UNCHANGED unordered

(* A replica starts in SYNC_FV if it knows that it is behind. Its own ticks may be lower than before. *)
Restart(r) ==
    /\ mode[r] = Off
    /\ \E m \in {WS, FV} : Reset(r, m)
    /\ unordered' = [p \in Correct |-> IF p = r THEN Correct \ {r} ELSE unordered[p] \cup {r}]

Next ==
    \E r \in Correct :
        \/ Tick(r) \/ Replay(r) \/ Prepare(r) \/ Show(r)
        \/ \E p \in Correct \ {r} : Receive(r, p) \/ Repeat(r, p) \/ Lose(r, p)
        \/ ByzantineVote(r) \/ BadMessage(r)
        \/ Fail(r) \/ SetStore(r, ~storeUp[r]) \/ FallBehind(r)
        \/ Halt(r) \/ Resume(r) \/ Crash(r) \/ Restart(r)

Spec == Init /\ [][Next]_vars

---------------------------------------------------------------------------
Switches(r) == mode[r] \in Running /\ mode'[r] \in Running \ {mode[r]}

(* The breaker switches no earlier than on the Hold-th tick in a mode. *)
NoFlap == [][\A r \in Correct : Switches(r) => dwell[r] + 1 >= Hold]_vars

(* A degraded replica neither orders nor shows. In SYNC_FV it shows only final outcomes. *)
ModeAuthority ==
    \A r \in Correct : /\ mode[r] \in {Soft, Hard} => output[r] = "nothing"
                       /\ mode[r] = FV => output[r] # "committed"

(* Each step of recovery needs fresh votes from Q - 1 peers. *)
QuorumReturn ==
    [][\A r \in Correct :
          Switches(r) /\ mode'[r] # Soft =>
              LET kind == IF mode'[r] = FV THEN Recover ELSE ResumeWS
              IN  Cardinality({p \in Peers(r) : heard[r][p].kind >= kind /\ heard[r][p].age < Fresh}) >= Q - 1
      ]_vars

(* It holds if failures end, and Q correct replicas exchange their votes in time. *)
ModeReturn == \A r \in Correct : mode[r] = Soft ~> mode[r] = WS

(* A witness: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverAllDegraded == \E r \in Correct : mode[r] # Soft
=============================================================================
