"""Patient records (Nocturne, section 14.3): a hospital uses a record only with consent.

nocturne --node 'python3 records.py' run records.yaml
"""

from nocturne.ledger import Application, Discard, Fact, Mutant, Property, serve


class Records(Application):
    # A consent is known by the time at which the patient gave it.
    facts = (Fact("withdrawn", "consent", "time"), Fact("used", "consent", "time"))
    properties = (
        Property(
            "Consent",
            "forall c, t: G (used(consent: c, time: t)"
            " -> !(exists w: (withdrawn(consent: c, time: w) & w < t)))",
            "No hospital uses a consent after the patient has withdrawn it.",
        ),
    )
    mutants = (Mutant("authorKeepsAccess", breaks="Consent"),)

    def fold(self, state, event):
        record = state.setdefault(event.session, {"consents": {}, "notes": [], "reads": []})
        if event.type in ("grant", "withdraw"):
            self.change_consent(record["consents"], event)
        elif event.type in ("read", "note"):
            self.use(record, event)
        else:
            raise Discard("unknown type")

    def change_consent(self, consents, event):
        hospital = event.payload["hospital"]
        if event.client != event.session:
            raise Discard("only the patient decides")
        if event.type == "grant":
            consents[hospital] = {"time": event.time, "valid": True}
        elif hospital in consents:
            consents[hospital]["valid"] = False
            self.emit("withdrawn", consents[hospital]["time"], event.time)
        else:
            raise Discard("no consent")

    def use(self, record, event):
        consent = record["consents"].get(event.client, {"valid": False})
        is_author = any(author == event.client for author, _ in record["notes"])
        if not consent["valid"] and not (is_author and self.mutant("authorKeepsAccess")):
            raise Discard("no consent")
        if event.type == "note":
            record["notes"].append([event.client, event.payload["text"]])
        else:
            record["reads"].append(event.client)
        self.emit("used", consent["time"], event.time)

    def views(self, state):
        return {"readers": {patient: record["reads"] for patient, record in state.items()}}


serve(Records, "records")
