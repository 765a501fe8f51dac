"""The optional declarations of a system. Each becomes one field of the hello."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple


class Property(NamedTuple):
    """A formula that every scenario checks, unless it lists its own `properties`."""

    name: str
    formula: str
    about: str = ""


class Mutant(NamedTuple):
    """A planted bug, with the property that it violates. See `Context.mutant`."""

    name: str
    breaks: str


class Cost(NamedTuple):
    """An operation that takes virtual CPU time: `default` microseconds, or `costs.work.NAME`.

    The name has at most 8 characters. `Context.sign` and `verify` charge the costs of their names.
    """

    name: str
    default: int = 0
    about: str = ""


class Tuning(NamedTuple):
    """What `hunt` may change. A correct system must work with every such change."""

    ranges: Mapping[str, tuple[int, int]] = {}
    """The lowest and highest value of integer parameters. Give small values for thresholds."""
    resend_timeouts: Sequence[str] = ()
    """The durations that a run without faults does not need."""
    primary_timeouts: Sequence[str] = ()
    """The durations after which the nodes replace replica 0 as their primary."""
    lemmas: Sequence[str] = ()
    """The properties that only a hunt checks by default."""
    clients_need_only_weak_quorum: bool = False
    """Whether a request completes if its client reaches only f + 1 correct replicas."""
    integers: tuple[int, int] | None = None
    """The lowest and highest integer that a Byzantine node can send; by default 0 and 2**30."""

    def hello(self) -> dict[str, Any]:
        return {
            "ranges": {name: list(ends) for name, ends in self.ranges.items()},
            "resendTimeouts": list(self.resend_timeouts),
            "primaryTimeouts": list(self.primary_timeouts),
            "lemmas": list(self.lemmas),
            "clientsNeedOnlyWeakQuorum": self.clients_need_only_weak_quorum,
            **({"integers": list(self.integers)} if self.integers else {}),
        }


class FromScenario(NamedTuple):
    """A constant of a `Spec` that the scenario decides.

    The name is "replicas", "correct", "byzantine", "n", "f", "quorum", "stake" or
    "parameters.NAME". "stake" is a function from each replica to its weight.
    """

    name: str


class Spec(NamedTuple):
    """A TLA+ module with `Init` and `Next`, against which `--spec` checks every step.

    A variable is either the set of a fact's tuples, or a function from the correct replicas to what
    `Node.abstraction` returns under its name.
    """

    module: str | os.PathLike[str]
    """The module's file. It may extend the modules beside it."""
    constants: Mapping[str, Any] = {}
    facts: Mapping[str, str] = {}
    """The fact of each variable. The fact's field names are witnesses for the module's `\\E`."""
    invariants: Sequence[str] = ()

    def hello(self, initial: Mapping[str, Any]) -> dict[str, Any]:
        if both := sorted(set(initial) & set(self.facts)):
            raise ValueError(f"the variable {both[0]} is a fact, so `abstraction` must not have it")
        folder, name = os.path.split(os.path.abspath(self.module))
        others = sorted(each for each in os.listdir(folder) if each.endswith(".tla"))
        modules = []
        for each in [name, *(other for other in others if other != name)]:
            with open(os.path.join(folder, each), encoding="utf-8") as file:
                modules.append({"file": each, "text": file.read()})
        return {
            "modules": modules,
            "invariants": list(self.invariants),
            "constants": {
                name: {"$scenario": value.name} if type(value) is FromScenario else to_tla(value)
                for name, value in self.constants.items()
            },
            "variables": {
                **{name: {"fact": fact} for name, fact in self.facts.items()},
                **{name: {"initial": to_tla(value)} for name, value in initial.items()},
            },
        }


def to_tla(value: Any) -> Any:
    """The JSON form of a TLA+ value. A list is a sequence, and None is the model value Nil."""
    if value is None or isinstance(value, (int, str)):
        return value
    if isinstance(value, (list, tuple)):
        return [to_tla(each) for each in value]
    if isinstance(value, (set, frozenset)):
        return {"$set": sorted(map(to_tla, value), key=repr)}
    if isinstance(value, Mapping):
        pairs = [[to_tla(key), to_tla(each)] for key, each in value.items()]
        return {"$function": sorted(pairs, key=repr)}
    raise TypeError(f"TLA+ has no value for {value!r}: use numbers, strings, lists, sets and dicts")
