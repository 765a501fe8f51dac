--------------------------- MODULE RaftMembership ---------------------------
(***************************************************************************)
(* Raft's single-server membership changes, with the bug reported in 2015. *)
(*                                                                         *)
(* Source: Ongaro, Consensus: bridging theory and practice (2014), section *)
(* 4.1, and Bug in single-server membership changes (raft-dev, 2015). The  *)
(* atomic steps follow Schultz, Dardik and Tripakis, Design and analysis   *)
(* of a logless dynamic reconfiguration protocol (OPODIS 2021).            *)
(*                                                                         *)
(* There are no messages: an election is one step, and so is the           *)
(* replication of an entry to one server. Each entry holds a term and a    *)
(* configuration. A server uses the latest configuration in its log,       *)
(* committed or not. Only leaders advance their commit index. A leader may *)
(* start a new election, as if it had restarted.                           *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: a leader may start a change once the previous change is    *)
(*   committed. Leaders of two terms can then change one configuration in  *)
(*   different ways, and the new majorities need not intersect.            *)
(* - repaired: the leader must also have committed an entry of its term.   *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Servers,     \* the number of servers; all are in the initial configuration
    MaxTerm,     \* the highest term
    MaxEntries,  \* the maximum log length
    Variant      \* "published" or "repaired"

ASSUME /\ {Servers, MaxTerm, MaxEntries} \subseteq Nat \ {0}
       /\ Variant \in {"published", "repaired"}

VARIABLES
    currentTerm,  \* per server: its term
    leads,        \* per server: whether it is a leader
    log,          \* per server: a sequence of [term, members]
    commitIndex   \* per server: the highest index that it has committed

vars == <<currentTerm, leads, log, commitIndex>>

Server == 1..Servers
Entry == [term : 1..MaxTerm, members : SUBSET Server \ {{}}]

TermAt(l, k) == IF k \in 1..Len(l) THEN l[k].term ELSE 0
LastTerm(l) == TermAt(l, Len(l))
Prefix(l, k) == SubSeq(l, 1, IF k < Len(l) THEN k ELSE Len(l))

(* The configuration at index k of log l. *)
MembersAt(l, k) == CASE k = 0 -> Server [] k \in 1..Len(l) -> l[k].members [] OTHER -> {}
Members(i) == MembersAt(log[i], Len(log[i]))
IsQuorum(s, members) == 2 * Cardinality(s \cap members) > Cardinality(members)

TypeOK ==
    /\ currentTerm \in [Server -> 0..MaxTerm]
    /\ leads \in [Server -> BOOLEAN]
    /\ \A i \in Server : Len(log[i]) <= MaxEntries /\ \A k \in 1..Len(log[i]) : log[i][k] \in Entry
    /\ \A i \in Server : commitIndex[i] \in 0..Len(log[i])

Init ==
    /\ currentTerm = [i \in Server |-> 0]
    /\ leads = [i \in Server |-> FALSE]
    /\ log = [i \in Server |-> <<>>]
    /\ commitIndex = [i \in Server |-> 0]

---------------------------------------------------------------------------
IsUpToDate(i, j) ==
    \/ LastTerm(log[i]) > LastTerm(log[j])
    \/ LastTerm(log[i]) = LastTerm(log[j]) /\ Len(log[i]) >= Len(log[j])

(* A majority of i's configuration elects i, in a term that is new to all voters. *)
BecomeLeader(i) ==
    \E term \in (currentTerm[i] + 1)..MaxTerm : \E voters \in SUBSET Members(i) :
        /\ IsQuorum(voters, Members(i))
        /\ \A j \in voters : currentTerm[j] < term /\ IsUpToDate(i, j)
        /\ currentTerm' = [j \in Server |-> IF j \in voters \cup {i} THEN term ELSE currentTerm[j]]
        /\ leads' = [j \in Server |-> IF j \in voters \cup {i} THEN j = i ELSE leads[j]]
        /\ UNCHANGED <<log, commitIndex>>

Write(i, members) ==
    /\ Len(log[i]) < MaxEntries
    /\ log' = [log EXCEPT ![i] = Append(@, [term |-> currentTerm[i], members |-> members])]
    /\ UNCHANGED <<currentTerm, leads, commitIndex>>

ClientRequest(i) == leads[i] /\ Write(i, Members(i))

MayChange(i) ==
    /\ MembersAt(log[i], commitIndex[i]) = Members(i)
    /\ Variant = "repaired" => TermAt(log[i], commitIndex[i]) = currentTerm[i]

(* One server joins or leaves. *)
ChangeMembers(i) ==
    /\ leads[i]
    /\ MayChange(i)
    /\ \E j \in Server :
         LET members == IF j \in Members(i) THEN Members(i) \ {j} ELSE Members(i) \cup {j}
         IN  members # {} /\ Write(i, members)

(* Leader i sends server j the first entry that j lacks. *)
AppendEntry(i, j) ==
    LET missing == {k \in 1..Len(log[i]) : k > Len(log[j]) \/ log[i][k] # log[j][k]}
        first == CHOOSE k \in missing : \A l \in missing : k <= l
    IN  /\ leads[i]
        /\ j \in Members(i) \ {i}
        /\ currentTerm[j] <= currentTerm[i]
        /\ currentTerm[j] = currentTerm[i] => ~leads[j] /\ missing # {}
        /\ currentTerm' = [currentTerm EXCEPT ![j] = currentTerm[i]]
        /\ leads' = [leads EXCEPT ![j] = FALSE]
        /\ log' = IF missing = {} THEN log
                  ELSE [log EXCEPT ![j] = Append(Prefix(@, first - 1), log[i][first])]
        /\ UNCHANGED commitIndex

(* Leader i commits an entry of its term that a majority of its configuration has stored. *)
AdvanceCommitIndex(i) ==
    /\ leads[i]
    /\ \E k \in (commitIndex[i] + 1)..Len(log[i]) :
         /\ log[i][k].term = currentTerm[i]
         /\ IsQuorum({j \in Server : /\ currentTerm[j] = currentTerm[i]
                                     /\ Prefix(log[j], k) = Prefix(log[i], k)}, Members(i))
         /\ commitIndex' = [commitIndex EXCEPT ![i] = k]
         /\ UNCHANGED <<currentTerm, leads, log>>

Next ==
    \/ \E i \in Server : BecomeLeader(i) \/ ClientRequest(i) \/ ChangeMembers(i) \/ AdvanceCommitIndex(i)
    \/ \E i, j \in Server : AppendEntry(i, j)

Spec == Init /\ [][Next]_vars

---------------------------------------------------------------------------
(* Each term has at most one leader. *)
ElectionSafety ==
    \A i, j \in Server : leads[i] /\ leads[j] /\ currentTerm[i] = currentTerm[j] => i = j

(* Two logs with the same term at an index are identical up to that index. *)
LogMatching ==
    \A i, j \in Server : \A k \in 1..Len(log[i]) :
        TermAt(log[j], k) = log[i][k].term => Prefix(log[i], k) = Prefix(log[j], k)

(* A committed entry is in the log of every leader of a later term. *)
LeaderCompleteness ==
    \A i, j \in Server :
        leads[i] /\ currentTerm[i] >= currentTerm[j]
        => Prefix(log[i], commitIndex[j]) = Prefix(log[j], commitIndex[j])

(* No two servers commit different entries at an index. *)
StateMachineSafety ==
    \A i, j \in Server :
        commitIndex[i] <= commitIndex[j] => Prefix(log[i], commitIndex[i]) = Prefix(log[j], commitIndex[i])

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverChanged == \A i \in Server : MembersAt(log[i], commitIndex[i]) = Server
=============================================================================
