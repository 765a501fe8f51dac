------------------------------ MODULE RtaTask -------------------------------
(***************************************************************************)
(* The life of a task in the marketplace of RTAIOS MTOR, and the tokens    *)
(* that pay for it: sections 1.1 and 3.2 of the paper.                     *)
(*                                                                         *)
(* The router admits a task, and moves the client's limit into escrow. It  *)
(* leases the task to a worker at some cost. It accepts a result only for  *)
(* the current lease, pays the worker, and refunds the rest. Each lease of *)
(* a task has a new epoch.                                                 *)
(*                                                                         *)
(* With --spec, each step of the system compute-market must refine this    *)
(* module. The router is one state machine, whether or not PBFT replicates *)
(* it. The market may choose any cost within both parties' limits. There   *)
(* are no clocks: a lease may expire at any time, and a result may arrive  *)
(* late or twice. An audit is an unpaid lease that repeats a task. Its     *)
(* verdict is Pay, or Expire, and Slash for each worker that was wrong.    *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: the paper names neither leases nor escrow. The router      *)
(*   accepts the result of every worker that it has asked, and pays it     *)
(*   from the client's balance.                                            *)
(* - repaired: as described above.                                         *)
(* - refundsAll: the client gets its whole escrow back after a payment.    *)
(* - anyWorker: the router does not check the worker.                      *)
(* - ignoresLimit: the market may choose a cost outside the limits.        *)
(* - neverExpires: a lease does not expire.                                *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS
    Clients,    \* the clients
    Workers,    \* the workers
    Reliable,   \* the workers that never crash, cheat or miss a challenge; may be empty
    Tasks,      \* the tasks that clients may submit: records [id, client, realm, limit]
    Realms,     \* per worker: the realms that it serves
    Ask,        \* per worker: the least cost at which it works
    Costs,      \* the costs that the market can choose, in tokens
    Funds,      \* per client and worker: its first balance
    Stake,      \* the first stake of each worker
    Penalty,    \* the stake that a wrong result costs
    MaxLeases,  \* the maximum number of leases for one task, without its audits
    MaxAudits,  \* the maximum number of audits for one task
    Variant

Accounts == Clients \cup Workers

ASSUME /\ Clients \cap Workers = {}
       /\ Reliable \subseteq Workers
       /\ Ask \in [Workers -> Nat]
       /\ Funds \in [Accounts -> Nat]
       /\ {Stake, Penalty, MaxLeases, MaxAudits} \subseteq Nat
       /\ Variant \in {"published", "repaired", "refundsAll", "anyWorker", "ignoresLimit",
                       "neverExpires"}

VARIABLES
    phase,     \* per submitted task: "new", "queued", "leased", "done", "paid" or "cancelled"
    leases,    \* per task: its leases so far, as records [worker, cost, audit]; the index is the epoch
    result,    \* per task: the epoch of the accepted result that awaits payment, or 0
    payments,  \* per task: the sequence of the epochs that were paid
    balance,   \* per client and worker: its tokens
    escrow,    \* per task: the tokens that the router holds for it
    stake,     \* per worker: the tokens that it can lose by cheating
    burnt,     \* the tokens that cheats have lost
    attested,  \* the workers that have passed attestation
    fresh      \* the workers with a recent heartbeat

tasks == <<phase, leases, result, payments>>
tokens == <<balance, escrow, stake, burnt>>
workers == <<attested, fresh>>
vars == <<tasks, tokens, workers>>

Submitted == DOMAIN phase
Epoch(t) == Len(leases[t])

(* The epochs of the leases that are not audits. *)
Attempts(t) == {k \in 1..Epoch(t) : ~leases[t][k].audit}

TypeOK ==
    /\ Submitted \subseteq Tasks
    /\ \A t \in Submitted :
           /\ phase[t] \in {"new", "queued", "leased", "done", "paid", "cancelled"}
           /\ leases[t] \in Seq([worker : Workers, cost : Costs \cup {0}, audit : BOOLEAN])
           /\ Cardinality(Attempts(t)) <= MaxLeases
           /\ result[t] \in Attempts(t) \cup {0}
           /\ payments[t] \in Seq(Attempts(t))
    /\ attested \cup fresh \subseteq Workers

Init ==
    /\ phase = <<>>
    /\ leases = <<>>
    /\ result = <<>>
    /\ payments = <<>>
    /\ balance = Funds
    /\ escrow = <<>>
    /\ stake = [w \in Workers |-> Stake]
    /\ burnt = 0
    /\ attested = {}
    /\ fresh = {}

Enter(t, p) == phase' = [phase EXCEPT ![t] = p]

(* A task reaches the router. The router opens each task only once. *)
Submit(t) ==
    /\ t \notin Submitted
    /\ phase' = phase @@ t :> "new"
    /\ leases' = leases @@ t :> <<>>
    /\ result' = result @@ t :> 0
    /\ payments' = payments @@ t :> <<>>
    /\ escrow' = escrow @@ t :> 0
    /\ UNCHANGED <<balance, stake, burnt, workers>>

Admit(t) ==
    /\ phase[t] = "new"
    /\ t.limit > 0
    /\ balance[t.client] >= t.limit
    /\ Enter(t, "queued")
    /\ LET held == IF Variant = "published" THEN 0 ELSE t.limit
       IN  /\ balance' = [balance EXCEPT ![t.client] = @ - held]
           /\ escrow' = [escrow EXCEPT ![t] = held]
    /\ UNCHANGED <<leases, result, payments, stake, burnt, workers>>

IsEligible(t, w) ==
    /\ w \in attested
    /\ w \in fresh
    /\ stake[w] >= Penalty
    /\ t.realm \in Realms[w]

IsWithinLimits(t, w, cost) == Ask[w] <= cost /\ cost <= t.limit

Assign(t, w, cost) ==
    /\ phase[t] = "queued"
    /\ Cardinality(Attempts(t)) < MaxLeases
    /\ Variant # "anyWorker" => IsEligible(t, w)
    /\ Variant # "ignoresLimit" => IsWithinLimits(t, w, cost)
    /\ Enter(t, "leased")
    /\ leases' = [leases EXCEPT ![t] = Append(@, [worker |-> w, cost |-> cost, audit |-> FALSE])]
    /\ UNCHANGED <<result, payments, tokens, workers>>

(* The epochs for which the router would accept a result now. *)
ValidLeases(t) ==
    IF Variant = "published" THEN Attempts(t) \ {payments[t][k] : k \in DOMAIN payments[t]}
    ELSE IF phase[t] = "leased" THEN {Epoch(t)} ELSE {}

Finish(t, epoch) ==
    /\ epoch \in ValidLeases(t)
    /\ phase[t] # "done"
    /\ Enter(t, "done")
    /\ result' = [result EXCEPT ![t] = epoch]
    /\ UNCHANGED <<leases, payments, tokens, workers>>

(* Another worker repeats the task, to check the accepted result. *)
Audit(t, w) ==
    /\ phase[t] = "done"
    /\ Epoch(t) - Cardinality(Attempts(t)) < MaxAudits
    /\ w # leases[t][result[t]].worker
    /\ IsEligible(t, w)
    /\ leases' = [leases EXCEPT ![t] = Append(@, [worker |-> w, cost |-> 0, audit |-> TRUE])]
    /\ UNCHANGED <<phase, result, payments, tokens, workers>>

Pay(t) ==
    /\ phase[t] = "done"
    /\ Enter(t, "paid")
    /\ LET lease == leases[t][result[t]]
           refund == IF Variant = "refundsAll" THEN escrow[t] ELSE escrow[t] - lease.cost
       IN  balance' = [balance EXCEPT ![lease.worker] = @ + lease.cost, ![t.client] = @ + refund]
    /\ escrow' = [escrow EXCEPT ![t] = 0]
    /\ payments' = [payments EXCEPT ![t] = Append(@, result[t])]
    /\ result' = [result EXCEPT ![t] = 0]
    /\ UNCHANGED <<leases, stake, burnt, workers>>

(* The lease times out, or an audit refutes its result. The escrow stays. *)
Expire(t) ==
    /\ Variant # "neverExpires"
    /\ phase[t] \in {"leased", "done"}
    /\ Enter(t, "queued")
    /\ result' = [result EXCEPT ![t] = 0]
    /\ UNCHANGED <<leases, payments, tokens, workers>>

(* The router may decline a task that has no lease. It must give up after the last lease. *)
Cancel(t) ==
    /\ phase[t] \in {"new", "queued"}
    /\ Enter(t, "cancelled")
    /\ balance' = [balance EXCEPT ![t.client] = @ + escrow[t]]
    /\ escrow' = [escrow EXCEPT ![t] = 0]
    /\ UNCHANGED <<leases, result, payments, stake, burnt, workers>>

Attest(w) == w \notin attested /\ attested' = attested \cup {w} /\ UNCHANGED <<tasks, tokens, fresh>>

(* A worker misses a challenge. *)
Lapse(w) == w \in attested \ Reliable /\ attested' = attested \ {w} /\ UNCHANGED <<tasks, tokens, fresh>>

Beat(w) == w \notin fresh /\ fresh' = fresh \cup {w} /\ UNCHANGED <<tasks, tokens, attested>>

Suspect(w) == w \in fresh /\ fresh' = fresh \ {w} /\ UNCHANGED <<tasks, tokens, attested>>

Slash(w) ==
    /\ w \notin Reliable
    /\ LET lost == IF stake[w] < Penalty THEN stake[w] ELSE Penalty
       IN  stake' = [stake EXCEPT ![w] = @ - lost] /\ burnt' = burnt + lost
    /\ UNCHANGED <<tasks, balance, escrow, workers>>

Next ==
    \/ \E t \in Tasks : Submit(t)
    \/ \E t \in Submitted : Admit(t) \/ Pay(t) \/ Expire(t) \/ Cancel(t)
    \/ \E t \in Submitted, w \in Workers, cost \in Costs : Assign(t, w, cost)
    \/ \E t \in Submitted : \E epoch \in 1..Epoch(t) : Finish(t, epoch)
    \/ \E t \in Submitted, w \in Workers : Audit(t, w)
    \/ \E w \in Workers : Attest(w) \/ Lapse(w) \/ Beat(w) \/ Suspect(w) \/ Slash(w)

(* The steps that must happen to a task. An unreliable worker need not finish. *)
Advance(t) ==
    \/ \E w \in Workers, cost \in Costs : Assign(t, w, cost)
    \/ phase[t] = "leased" /\ IF leases[t][Epoch(t)].worker \in Reliable THEN Finish(t, Epoch(t)) ELSE Expire(t)
    \/ Pay(t)
    \/ Cardinality(Attempts(t)) = MaxLeases /\ Cancel(t)

(* The fairness for tasks is strong, because the router may suspect a worker again and again. *)
Fairness ==
    /\ \A t \in Tasks : SF_vars(t \in Submitted /\ Advance(t))
    /\ \A w \in Reliable : WF_vars(Attest(w)) /\ WF_vars(Beat(w))

Spec == Init /\ [][Next]_vars /\ Fairness

---------------------------------------------------------------------------
RECURSIVE SumOver(_, _)
SumOver(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + SumOver(f, S \ {x})
Sum(f) == SumOver(f, DOMAIN f)

(* Conservation: no token appears or vanishes, and no balance is negative. *)
R1 == /\ Sum(balance) + Sum(escrow) + Sum(stake) + burnt = Sum(Funds) + Stake * Cardinality(Workers)
      /\ \A a \in Accounts : balance[a] >= 0

(* A task is paid at most once, to the holder of its last lease. *)
R2 == \A t \in Submitted :
          /\ Len(payments[t]) <= 1
          /\ payments[t] # <<>> => \A k \in Attempts(t) : k <= payments[t][1]

(* A task has at most one valid lease. *)
R3 == \A t \in Submitted : Cardinality(ValidLeases(t)) <= 1

(* Completion: a task is paid or cancelled, if a reliable worker can serve it within the limits. *)
R5 == \A t \in Tasks :
          (/\ t \in Submitted /\ phase[t] = "queued"
           /\ \E w \in Reliable, cost \in Costs : t.realm \in Realms[w] /\ IsWithinLimits(t, w, cost))
          ~> (t \in Submitted /\ phase[t] \in {"paid", "cancelled"})

(* A new lease goes to an attested worker of the task's realm, with a recent heartbeat and stake. *)
R6 == [][\A t \in Submitted : Epoch(t)' > Epoch(t) => IsEligible(t, leases'[t][Epoch(t) + 1].worker)]_vars

(* No trade is outside the limit of the client or the worker. *)
R10 == \A t \in Submitted : \A k \in Attempts(t) : IsWithinLimits(t, leases[t][k].worker, leases[t][k].cost)

(* A witness: a second worker is paid, after the first has lost its lease and some stake. *)
NeverPaidAfterFailover ==
    ~\E t \in Submitted : payments[t] = <<2>> /\ stake[leases[t][1].worker] < stake[leases[t][2].worker]
=============================================================================
