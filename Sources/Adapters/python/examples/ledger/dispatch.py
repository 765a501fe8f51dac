"""Emergency dispatch (Nocturne, section 14.1): several centres share the same units.

nocturne --node 'python3 dispatch.py' run dispatch.yaml
"""

from nocturne.ledger import Application, Discard, Fact, Mutant, Property, serve


class Dispatch(Application):
    # A fact stays true, so each trip has a name of its own: the incident, and the trip's number.
    facts = (Fact("sent", "unit", "trip"), Fact("released", "unit", "trip"))
    properties = (
        Property(
            "OneIncident",
            "forall u: G (count t: (sent(u, t) & !released(u, t)) <= 1)",
            "A unit serves one incident at a time.",
        ),
    )
    mutants = (Mutant("freesAnyIncident", breaks="OneIncident"),)

    def fold(self, state, event):
        name, incident = event.payload["unit"], event.session
        unit = state.setdefault(name, {"at": None, "trips": 0})
        if event.type == "send":
            if unit["at"]:
                raise Discard(f"{name} is at {unit['at']}")
            unit["at"] = incident
            unit["trips"] += 1
            self.emit("sent", name, f"{incident}/{unit['trips']}")
        elif event.type == "release":
            # A late release for an earlier incident must not free a unit that is out again.
            if unit["at"] != incident and not self.mutant("freesAnyIncident"):
                raise Discard(f"{name} is not at {incident}")
            unit["at"] = None
            self.emit("released", name, f"{incident}/{unit['trips']}")
        else:
            raise Discard("unknown type")

    def views(self, state):
        return {"busy": {name: unit["at"] for name, unit in state.items() if unit["at"]}}


serve(Dispatch, "dispatch")
