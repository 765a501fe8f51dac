----------------------------- MODULE RtaAttest ------------------------------
(***************************************************************************)
(* Attestation, signed results and the tunnel's handshake in RTAIOS MTOR:  *)
(* section 5 of the paper. Cryptography is ideal.                          *)
(*                                                                         *)
(* The attacker controls the relay, and owns the identities in Cheats. It  *)
(* sees every message, and can replay it. It has fewer GPUs than           *)
(* identities.                                                             *)
(*                                                                         *)
(* A round of attestation challenges all identities with a fresh nonce.    *)
(* The deadline leaves a GPU time for one answer, and no time to ask a     *)
(* remote GPU. That is an assumption about the hardware.                   *)
(*                                                                         *)
(* In the handshake, the worker offers a public key of the KEM. The        *)
(* client seals a session key for it. Each signs the keys so far.          *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: a fixed fingerprint identifies a worker. Nobody signs the  *)
(*   handshake.                                                            *)
(* - repaired: as described above.                                         *)
(* - noNonce: an answer to an earlier challenge is still valid.            *)
(* - noDeadline: a cheat has time to pass a challenge to a rented GPU.     *)
(* - oneByOne: a round challenges only one identity.                       *)
(* - unsignedOffer: only the client signs the handshake.                   *)
(* - signsNameOnly: the handshake's signatures do not cover the keys.      *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Honest,     \* the identities of honest workers, with one GPU each
    Cheats,     \* the registered identities of the attacker
    Gpus,       \* the number of GPUs that the attacker has
    Results,    \* the results that a worker may send
    MaxRounds,  \* the number of rounds of attestation
    Variant

ASSUME /\ Honest \cap Cheats = {}
       /\ {Gpus, MaxRounds} \subseteq Nat
       /\ Variant \in {"published", "repaired", "noNonce", "noDeadline", "oneByOne",
                       "unsignedOffer", "signsNameOnly"}

VARIABLES
    round,     \* the number of the latest round, which is also its nonce
    asked,     \* the identities that the open round has challenged
    answers,   \* the answers that were computed, as pairs of identity and nonce
    passed,    \* the identities with a valid answer in the open round
    attested,  \* the identities that passed their last round
    produced,  \* the pairs of honest worker and result that the worker has sent
    accepted,  \* the pairs of honest worker and result that the router has accepted
    signed,    \* the messages of the handshake that the client and the worker have sent
    session    \* per party of the handshake: its session key, or "none"

attestation == <<round, asked, answers, passed, attested>>
results == <<produced, accepted>>
handshake == <<signed, session>>
vars == <<attestation, results, handshake>>

Workers == Honest \cup Cheats

(* A key is named after the party that made it. A reply is a session key, sealed for a public key. *)
Offers == [by : {"worker"}, key : {"worker", "attacker"}]
Replies == [by : {"client"}, key : {"worker", "attacker"}, secret : {"client", "attacker"}]

TypeOK ==
    /\ round \in 0..MaxRounds
    /\ passed \subseteq asked /\ asked \cup attested \subseteq Workers
    /\ answers \subseteq Workers \X (1..MaxRounds)
    /\ produced \cup accepted \subseteq Honest \X Results
    /\ signed \subseteq Offers \cup Replies
    /\ session \in [{"client", "worker"} -> {"none", "client", "attacker"}]

Init ==
    /\ round = 0 /\ asked = {} /\ answers = {} /\ passed = {} /\ attested = {}
    /\ produced = {} /\ accepted = {}
    /\ signed = {} /\ session = [p \in {"client", "worker"} |-> "none"]

---------------------------------------------------------------------------
Challenge ==
    /\ asked = {}
    /\ round < MaxRounds
    /\ round' = round + 1
    /\ asked' \in IF Variant = "oneByOne" THEN {{w} : w \in Workers} ELSE {Workers}
    /\ UNCHANGED <<answers, passed, attested, results, handshake>>

Pass(w) ==
    /\ w \in asked \ passed
    /\ passed' = passed \cup {w}
    /\ UNCHANGED <<round, asked, attested, results, handshake>>

Respond(w) ==
    /\ w \in Cheats => Cardinality({c \in Cheats : <<c, round>> \in answers}) < Gpus
    /\ answers' = answers \cup {<<w, round>>}
    /\ Pass(w)

Proxy(w) ==
    /\ Variant \in {"published", "noDeadline"}
    /\ w \in Cheats
    /\ Pass(w)
    /\ UNCHANGED answers

(* The attacker sends a recorded answer. A fingerprint names neither an identity nor a nonce. *)
Replay(w) ==
    /\ \E a \in answers : \/ Variant = "published"
                          \/ a[1] = w /\ (Variant = "noNonce" \/ a[2] = round)
    /\ Pass(w)
    /\ UNCHANGED answers

Deadline ==
    /\ asked # {}
    /\ attested' = (attested \ asked) \cup passed
    /\ asked' = {} /\ passed' = {}
    /\ UNCHANGED <<round, answers, results, handshake>>

---------------------------------------------------------------------------
(* The credential that comes with a result: a fingerprint, or a signature of the result. *)
Credential(w, r) == IF Variant = "published" THEN <<w>> ELSE <<w, r>>

Produce(w, r) ==
    /\ w \in attested
    /\ produced' = produced \cup {<<w, r>>}
    /\ UNCHANGED <<attestation, accepted, handshake>>

(* The relay delivers any result in the name of w, with any credential that it has seen. *)
Accept(w, r) ==
    /\ w \in attested
    /\ Credential(w, r) \in {Credential(p[1], p[2]) : p \in produced}
    /\ accepted' = accepted \cup {<<w, r>>}
    /\ UNCHANGED <<attestation, produced, handshake>>

---------------------------------------------------------------------------
(* The relay can deliver any message that passes this check. *)
Verifies(m) ==
    CASE Variant = "published" -> TRUE
      [] Variant = "unsignedOffer" /\ m.by = "worker" -> TRUE
      [] Variant = "signsNameOnly" -> \E s \in signed : s.by = m.by
      [] OTHER -> m \in signed

Offer ==
    /\ signed' = signed \cup {[by |-> "worker", key |-> "worker"]}
    /\ UNCHANGED <<attestation, results, session>>

Reply(m) ==
    /\ session.client = "none"
    /\ Verifies(m)
    /\ signed' = signed \cup {[by |-> "client", key |-> m.key, secret |-> "client"]}
    /\ session' = [session EXCEPT !.client = "client"]
    /\ UNCHANGED <<attestation, results>>

(* The session keys that the attacker has: its own, and those sealed for its public key. *)
Leaked == {"attacker"} \cup {m.secret : m \in {m \in signed : m.by = "client" /\ m.key = "attacker"}}

Finish(m) ==
    /\ session.worker = "none" /\ \E s \in signed : s.by = "worker"
    /\ m.key = "worker"
    /\ m \in signed \/ m.secret \in Leaked
    /\ Verifies(m)
    /\ session' = [session EXCEPT !.worker = m.secret]
    /\ UNCHANGED <<attestation, results, signed>>

Next ==
    \/ Challenge \/ Deadline
    \/ \E w \in Workers : Respond(w) \/ Proxy(w) \/ Replay(w)
    \/ \E w \in Honest, r \in Results : Produce(w, r) \/ Accept(w, r)
    \/ Offer \/ (\E m \in Offers : Reply(m)) \/ (\E m \in Replies : Finish(m))

Spec == Init /\ [][Next]_vars

---------------------------------------------------------------------------
(* No impersonation: the router accepts a result in a worker's name only if that worker sent it. *)
R7 == accepted \subseteq produced

(* The attacker has the session key of neither party. *)
R11 == session.worker \notin Leaked /\ session.client \notin Leaked

(* The attacker has no more attested identities than GPUs. *)
OneGpuEach == Cardinality(attested \cap Cheats) <= Gpus

(* A witness: the honest parties get through all three protocols. *)
NeverAllSucceed == ~(Honest \subseteq attested /\ accepted # {} /\ session.worker = "client")
=============================================================================
