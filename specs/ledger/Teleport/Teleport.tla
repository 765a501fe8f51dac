------------------------------ MODULE Teleport ------------------------------
(***************************************************************************)
(* The teleport, which moves state between nodes: operator Nightcrawler    *)
(* and invariant I1 of the Nocturne paper.                                 *)
(*                                                                         *)
(* Claims: NOC-002, NOC-056 to NOC-061; flaw FN-08 (a) to (g).             *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: the code in section 6.1, with one step per lock. Read      *)
(*   copies the source's state and releases the lock. Write overwrites the *)
(*   target's state. Log appends a proof of (state, time). The source      *)
(*   keeps its state. The proof names neither the operation nor the        *)
(*   target, so it can be used again at another node (Replay).             *)
(* - repaired: a teleport is a command that names an object, a source, a   *)
(*   target and an expected version. The ledger executes it atomically     *)
(*   (Execute), and recognises duplicates.                                 *)
(*                                                                         *)
(* In both variants, nodes write to their objects concurrently (Update), a *)
(* teleport may crash between two steps (Crash), and a client without a    *)
(* reply tries again (Retry).                                              *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Sequences

CONSTANTS
    Nodes,       \* the nodes between which state moves
    Objects,     \* the objects that nodes hold
    Ops,         \* the teleport operations
    Home,        \* per object: the node that holds it initially
    MaxUpdates,  \* the maximum total number of writes to objects
    MaxRetries,  \* the maximum total number of client retries
    MaxReplays,  \* the maximum total number of replayed proofs
    Variant      \* "published" or "repaired"

ASSUME /\ Home \in [Objects -> Nodes]
       /\ Cardinality(Nodes) >= 2
       /\ {MaxUpdates, MaxRetries, MaxReplays} \subseteq Nat
       /\ Variant \in {"published", "repaired"}

VARIABLES
    holds,    \* per node: its objects, with their versions
    pc,       \* per operation: its program counter
    request,  \* per operation: its arguments and the state that it read, or None
    log,      \* the sequence of proofs
    applied,  \* per operation: the number of times that it changed a target
    effects,  \* a history variable for Serialisable: all state changes, in order
    budget    \* the remaining updates, retries and replays

vars == <<holds, pc, request, log, applied, effects, budget>>

None == [none |-> TRUE]

Copy == [object : Objects, version : Nat]

Request == [from : Nodes, to : Nodes, object : Objects, read : SUBSET Copy]

(* The node states after transaction t runs atomically. *)
Effect(t, states) ==
    CASE t.kind = "update" ->
           [states EXCEPT ![t.node] = {IF c.object = t.object THEN [c EXCEPT !.version = @ + 1] ELSE c : c \in @}]
      [] t.kind = "overwrite" -> [states EXCEPT ![t.to] = states[t.from]]
      [] t.kind = "replay" -> [states EXCEPT ![t.to] = t.state]
      [] t.kind = "move" ->
           LET moved == {c \in states[t.from] : c.object = t.object}
           IN [states EXCEPT ![t.from] = @ \ moved,
                             ![t.to] = @ \cup {[c EXCEPT !.version = @ + 1] : c \in moved}]

Initially == [n \in Nodes |-> {[object |-> x, version |-> 0] : x \in {y \in Objects : Home[y] = n}}]

TypeOK ==
    /\ holds \in [Nodes -> SUBSET [object : Objects, version : 0..(MaxUpdates + Cardinality(Ops))]]
    /\ pc \in [Ops -> {"idle", "read", "written", "done", "refused", "crashed"}]
    /\ \A o \in Ops : IF pc[o] \in {"read", "written"}
                      THEN /\ DOMAIN request[o] = {"from", "to", "object", "read"}
                           /\ request[o].from \in Nodes
                           /\ request[o].to \in Nodes \ {request[o].from}
                           /\ request[o].object \in Objects
                      ELSE TRUE
    /\ \A i \in 1..Len(log) : log[i].op \in Ops /\ log[i].to \in Nodes
    /\ applied \in [Ops -> 0..(1 + MaxRetries + MaxReplays)]
    /\ budget \in [updates : 0..MaxUpdates, retries : 0..MaxRetries, replays : 0..MaxReplays]

Init ==
    /\ holds = Initially
    /\ pc = [o \in Ops |-> "idle"]
    /\ request = [o \in Ops |-> None]
    /\ log = <<>>
    /\ applied = [o \in Ops |-> 0]
    /\ effects = <<>>
    /\ budget = [updates |-> MaxUpdates, retries |-> MaxRetries, replays |-> MaxReplays]

(***************************************************************************)
(* Starts an operation. As published, it copies the source's whole state.  *)
(* As repaired, the client records the version that it expects. A retry    *)
(* keeps the original source, target and object.                           *)
(***************************************************************************)
Read(o) ==
    /\ pc[o] = "idle"
    /\ \E from \in Nodes, to \in Nodes, x \in Objects :
         /\ from # to
         /\ \E c \in holds[from] : c.object = x
         /\ request[o] # None => <<request[o].from, request[o].to, request[o].object>> = <<from, to, x>>
         /\ request' = [request EXCEPT ![o] = [from |-> from, to |-> to, object |-> x, read |-> holds[from]]]
    /\ pc' = [pc EXCEPT ![o] = "read"]
    /\ UNCHANGED <<holds, log, applied, effects, budget>>

---------------------------------------------------------------------------
(* The published teleport continues with Write and Log. *)

Write(o) ==
    /\ Variant = "published"
    /\ pc[o] = "read"
    /\ holds' = [holds EXCEPT ![request[o].to] = request[o].read]
    /\ pc' = [pc EXCEPT ![o] = "written"]
    /\ applied' = [applied EXCEPT ![o] = @ + 1]
    /\ effects' = Append(effects, [kind |-> "overwrite", from |-> request[o].from, to |-> request[o].to])
    /\ UNCHANGED <<request, log, budget>>

Log(o) ==
    /\ Variant = "published"
    /\ pc[o] = "written"
    /\ log' = Append(log, [op |-> o, to |-> request[o].to, state |-> request[o].read])
    /\ pc' = [pc EXCEPT ![o] = "done"]
    /\ UNCHANGED <<holds, request, applied, effects, budget>>

(* A replay attack: a proof does not name its target, so any node accepts it. *)
Replay ==
    /\ Variant = "published"
    /\ budget.replays > 0
    /\ \E i \in 1..Len(log), n \in Nodes :
         /\ n # log[i].to
         /\ holds' = [holds EXCEPT ![n] = log[i].state]
         /\ applied' = [applied EXCEPT ![log[i].op] = @ + 1]
         /\ effects' = Append(effects, [kind |-> "replay", to |-> n, state |-> log[i].state])
    /\ budget' = [budget EXCEPT !.replays = @ - 1]
    /\ UNCHANGED <<pc, request, log>>

---------------------------------------------------------------------------
(* The repaired teleport is one atomic step. A duplicate succeeds without effect. *)

Executed(o) == \E i \in 1..Len(log) : log[i].op = o

Expected(o) == {c \in request[o].read : c.object = request[o].object}

Execute(o) ==
    /\ Variant = "repaired"
    /\ pc[o] = "read"
    /\ IF Executed(o)
       THEN /\ pc' = [pc EXCEPT ![o] = "done"]
            /\ UNCHANGED <<holds, log, applied, effects>>
       ELSE IF Expected(o) \subseteq holds[request[o].from]
       THEN LET t == [kind |-> "move", from |-> request[o].from, to |-> request[o].to, object |-> request[o].object]
            IN /\ holds' = Effect(t, holds)
               /\ log' = Append(log, [op |-> o, to |-> request[o].to, state |-> Expected(o)])
               /\ applied' = [applied EXCEPT ![o] = @ + 1]
               /\ effects' = Append(effects, t)
               /\ pc' = [pc EXCEPT ![o] = "done"]
       ELSE /\ pc' = [pc EXCEPT ![o] = "refused"]
            /\ UNCHANGED <<holds, log, applied, effects>>
    /\ UNCHANGED <<request, budget>>

---------------------------------------------------------------------------
(* The environment. *)

Update ==
    /\ budget.updates > 0
    /\ \E n \in Nodes : \E c \in holds[n] :
         LET t == [kind |-> "update", node |-> n, object |-> c.object]
         IN /\ holds' = Effect(t, holds)
            /\ effects' = Append(effects, t)
    /\ budget' = [budget EXCEPT !.updates = @ - 1]
    /\ UNCHANGED <<pc, request, log, applied>>

Crash(o) ==
    /\ pc[o] \in {"read", "written"}
    /\ pc' = [pc EXCEPT ![o] = "crashed"]
    /\ UNCHANGED <<holds, request, log, applied, effects, budget>>

(* The client retries after a crash or a lost reply. *)
Retry(o) ==
    /\ budget.retries > 0
    /\ pc[o] \in {"crashed", "done"}
    /\ pc' = [pc EXCEPT ![o] = "idle"]
    /\ budget' = [budget EXCEPT !.retries = @ - 1]
    /\ UNCHANGED <<holds, request, log, applied, effects>>

Proceed(o) == Write(o) \/ Log(o) \/ Execute(o)

Next ==
    \/ \E o \in Ops : Read(o) \/ Proceed(o) \/ Crash(o) \/ Retry(o)
    \/ Update
    \/ Replay

Spec == Init /\ [][Next]_vars /\ \A o \in Ops : WF_vars(Proceed(o))

---------------------------------------------------------------------------
(* I1: every finished operation that changed its target has exactly one proof. *)

Proofs(o) == Cardinality({i \in 1..Len(log) : log[i].op = o})

InFlight(o) == pc[o] \in {"read", "written"}

Logged == \A o \in Ops : ~InFlight(o) /\ applied[o] > 0 => Proofs(o) > 0

UniqueProof == \A o \in Ops : Proofs(o) <= 1

I1 == Logged /\ UniqueProof

NoDoubleTeleport == \A o \in Ops : applied[o] <= 1

(* Every object is at exactly one node. *)
Conservation ==
    \A x \in Objects : Cardinality({p \in Nodes \X (UNION {holds[n] : n \in Nodes}) :
                                        p[2] \in holds[p[1]] /\ p[2].object = x}) = 1

(* Fresh: an operation writes the current state of its source. *)
Taken(o) == IF Variant = "published" THEN request[o].read ELSE Expected(o)

Fresh == [][\A o \in Ops : applied'[o] > applied[o] => Taken(o) \subseteq holds[request[o].from]]_vars

(* A node changes only by an Update, or as the source or target of the operation that takes the *)
(* step.                                                                                        *)
Frame ==
    [][\A n \in Nodes : holds'[n] # holds[n] =>
          \/ budget'.updates < budget.updates
          \/ \E o \in Ops : pc[o] = "read" /\ pc'[o] # "read" /\ n \in {request[o].from, request[o].to}]_vars

(* Serialisable: the state results from some serial order of all transactions. *)
Permutations(n) == {p \in [1..n -> 1..n] : \A i, j \in 1..n : i # j => p[i] # p[j]}

RECURSIVE Run(_, _, _)
Run(p, i, states) == IF i > Len(effects) THEN states ELSE Run(p, i + 1, Effect(effects[p[i]], states))

Serialisable == \E p \in Permutations(Len(effects)) : Run(p, 1, Initially) = holds

(* Every started operation is eventually done, refused or crashed. *)
Settles == \A o \in Ops : InFlight(o) ~> ~InFlight(o)

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverRefused == \A o \in Ops : pc[o] # "refused"
NeverAskedTwice == \A o \in Ops : ~(pc[o] = "read" /\ Proofs(o) > 0)
NeverAllDone == \E o \in Ops : pc[o] # "done"
=============================================================================
