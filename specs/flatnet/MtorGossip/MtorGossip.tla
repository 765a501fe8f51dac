----------------------------- MODULE MtorGossip -----------------------------
(***************************************************************************)
(* The gossip protocol that spreads intents (client operations) in MTOR    *)
(* FLATNET: algorithm 3.1 of the paper.                                    *)
(*                                                                         *)
(* Claims: MTR-012 to MTR-014, MTR-023; flaws FM-04 and FM-08.             *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: a node logs each received intent, forwards it to every     *)
(*   neighbour whose log lacks it, and applies it in a separate step. The  *)
(*   algorithm reads remote logs directly. Signatures are not checked,     *)
(*   because the paper's verify function always returns true.              *)
(* - repaired: a node drops duplicates and forgeries. It logs and applies  *)
(*   an intent atomically, and forwards it to all neighbours except the    *)
(*   sender. It pulls missing intents from its neighbours.                 *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Nodes,       \* the nodes
    Links,       \* the undirected links, each a set of two nodes
    Intents,     \* the genuine intents; each is issued once
    Origin,      \* per intent: the node that issues it
    Forged,      \* the intents that an attacker injects
    MaxLosses,   \* the maximum number of lost messages
    MaxCrashes,  \* the maximum total number of crashes
    Variant      \* "published" or "repaired"

ASSUME /\ Links \subseteq {l \in SUBSET Nodes : Cardinality(l) = 2}
       /\ Origin \in [Intents -> Nodes]
       /\ Intents \cap Forged = {}
       /\ {MaxLosses, MaxCrashes} \subseteq Nat
       /\ Variant \in {"published", "repaired"}

VARIABLES
    issued,  \* the intents that were issued
    log,     \* per node and intent: the number of log entries
    app,     \* per node and intent: the number of times applied
    busy,    \* per node: the intents logged but not yet applied (volatile)
    net,     \* the messages in transit
    up,      \* the running nodes
    budget   \* the remaining losses and crashes

vars == <<issued, log, app, busy, net, up, budget>>

All == Intents \cup Forged

Neighbours(v) == {u \in Nodes : {u, v} \in Links}

Message == [from : Nodes, to : Nodes, intent : All]

TypeOK ==
    /\ issued \subseteq Intents
    /\ log \in [Nodes -> [All -> Nat]]
    /\ app \in [Nodes -> [All -> Nat]]
    /\ busy \in [Nodes -> SUBSET All]
    /\ net \subseteq Message
    /\ up \subseteq Nodes
    /\ budget \in [losses : 0..MaxLosses, crashes : 0..MaxCrashes]

Init ==
    /\ issued = {}
    /\ log = [v \in Nodes |-> [i \in All |-> 0]]
    /\ app = [v \in Nodes |-> [i \in All |-> 0]]
    /\ busy = [v \in Nodes |-> {}]
    /\ net = {}
    /\ up = Nodes
    /\ budget = [losses |-> MaxLosses, crashes |-> MaxCrashes]

To(v, i, nodes) == {[from |-> v, to |-> u, intent |-> i] : u \in nodes}

(* Node v logs intent i and forwards it. `rest` is the network without the received message. *)
Process(v, i, sender, rest) ==
    /\ log' = [log EXCEPT ![v][i] = @ + 1]
    /\ IF Variant = "published"
       THEN /\ net' = rest \cup To(v, i, {u \in Neighbours(v) : log[u][i] = 0})
            /\ busy' = [busy EXCEPT ![v] = {i}]
            /\ UNCHANGED app
       ELSE /\ net' = rest \cup To(v, i, Neighbours(v) \ {sender})
            /\ app' = [app EXCEPT ![v][i] = @ + 1]
            /\ UNCHANGED busy

Submit(i) ==
    /\ i \notin issued
    /\ Origin[i] \in up
    /\ busy[Origin[i]] = {}
    /\ issued' = issued \cup {i}
    /\ UNCHANGED <<up, budget>>
    /\ Process(Origin[i], i, Origin[i], net)

Drops(v, i) == Variant = "repaired" /\ (log[v][i] > 0 \/ i \in Forged)

Recv(v) ==
    /\ v \in up
    /\ busy[v] = {}
    /\ \E m \in net :
         /\ m.to = v
         /\ IF Drops(v, m.intent)
            THEN net' = net \ {m} /\ UNCHANGED <<log, app, busy>>
            ELSE Process(v, m.intent, m.from, net \ {m})
    /\ UNCHANGED <<issued, up, budget>>

(* Published: the node applies the intent that it has logged. *)
Update(v) ==
    /\ v \in up
    /\ \E i \in busy[v] : app' = [app EXCEPT ![v][i] = @ + 1]
    /\ busy' = [busy EXCEPT ![v] = {}]
    /\ UNCHANGED <<issued, log, net, up, budget>>

(* Repaired: a node requests a missing intent from a neighbour, unless it is in transit. *)
Pull(v) ==
    /\ Variant = "repaired"
    /\ v \in up
    /\ \E u \in Neighbours(v) \cap up, i \in Intents :
         /\ log[u][i] > 0
         /\ log[v][i] = 0
         /\ \A m \in net : m.to = v => m.intent # i
         /\ net' = net \cup To(u, i, {v})
    /\ UNCHANGED <<issued, log, app, busy, up, budget>>

Inject(i) ==
    /\ \E v \in Nodes : \E u \in Neighbours(v) :
         /\ log[v][i] = 0
         /\ \A m \in net : m.intent # i
         /\ net' = net \cup To(u, i, {v})
    /\ UNCHANGED <<issued, log, app, busy, up, budget>>

Drop ==
    /\ budget.losses > 0
    /\ \E m \in net : net' = net \ {m}
    /\ budget' = [budget EXCEPT !.losses = @ - 1]
    /\ UNCHANGED <<issued, log, app, busy, up>>

Crash(v) ==
    /\ v \in up
    /\ budget.crashes > 0
    /\ up' = up \ {v}
    /\ busy' = [busy EXCEPT ![v] = {}]
    /\ budget' = [budget EXCEPT !.crashes = @ - 1]
    /\ UNCHANGED <<issued, log, app, net>>

Restart(v) ==
    /\ v \notin up
    /\ up' = up \cup {v}
    /\ UNCHANGED <<issued, log, app, busy, net, budget>>

Next ==
    \/ \E i \in Intents : Submit(i)
    \/ \E i \in Forged : Inject(i)
    \/ \E v \in Nodes : Recv(v) \/ Update(v) \/ Pull(v) \/ Crash(v) \/ Restart(v)
    \/ Drop

Fairness == \A v \in Nodes : WF_vars(Recv(v)) /\ WF_vars(Update(v)) /\ WF_vars(Pull(v)) /\ WF_vars(Restart(v))

Spec == Init /\ [][Next]_vars /\ Fairness

---------------------------------------------------------------------------
Store(v) == {i \in All : log[v][i] > 0}

(* Each node logs and applies each intent at most once. *)
ExactlyOnce == \A v \in Nodes, i \in All : log[v][i] <= 1 /\ app[v][i] <= 1

(* An intent is applied as often as it is logged, unless it is in progress. *)
Applied == \A v \in Nodes, i \in All : i \notin busy[v] => log[v][i] = app[v][i]

(* Every stored intent was issued. *)
NoForge == \A v \in Nodes : Store(v) \subseteq issued

(* Eventually, all nodes store the same intents. *)
SetConvergence == <>[](\A u, v \in Nodes : Store(u) = Store(v))

(* Every issued intent eventually reaches every node. *)
Delivery == \A i \in Intents : i \in issued ~> \A v \in Nodes : log[v][i] > 0

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverAllEverywhere == ~(\A v \in Nodes : Store(v) = Intents) \/ net # {}
NeverDuplicateAtReceiver == ~\E m \in net : log[m.to][m.intent] > 0
NeverLostAndDelivered == ~(budget.losses = 0 /\ budget.crashes = 0 /\ \A v \in Nodes : Store(v) = Intents)
=============================================================================
