"""What a user declares, and the hello that follows from it."""

from __future__ import annotations

import difflib
import re
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

from ._release import HELLO_HEAD

if TYPE_CHECKING:
    from ._context import Context

Handler = TypeVar("Handler", bound=Callable[..., None])

# The code flags of generators and coroutines. Calling such a function does not run its body.
_SUSPENDS = 0x20 | 0x80 | 0x200


class Message(NamedTuple):
    """A message that `Node.forge` has seen or makes."""

    type: str
    body: Any = None
    round: int = 0
    slot: int = 0
    size: int = 0


class Node:
    """One replica. It is made without arguments, and keeps all its state in its attributes.

    An exception in a handler violates the property `NoPanic`.
    """

    __slots__ = ()

    def on_start(self, ctx: Context) -> None:
        """The node starts, or restarts after a crash as a new object. See `Context.durable`."""

    def on_request(self, ctx: Context, client: int, request: int, operation: Any) -> None:
        """A client's request has arrived, perhaps not for the first time. See `Context.reply`."""

    def on_stored(self, ctx: Context, ticket: int) -> None:
        """The write with this ticket is durable."""

    def on_store_failed(self, ctx: Context, ticket: int) -> None:
        """The write with this ticket has failed."""

    def on_connected(self, ctx: Context, peer: int) -> None:
        """A connection to this peer is open. It needs `serve(connections=True)`."""

    def on_disconnected(self, ctx: Context, peer: int) -> None:
        """The connection is reset. Its last messages may be lost, in both directions."""

    def forge(self, ctx: Context, seen: Sequence[Message]) -> Iterable[Message]:
        """Lists what this node could send if it were Byzantine. It must not change the node.

        `seen` has messages that Byzantine nodes have received. A forgery may reuse their
        signatures. More of them must never give fewer forgeries.
        """
        return ()

    def resign(self, ctx: Context, changed: Message) -> Message | None:
        """Signs a message that `mutate` has changed, or returns None. It must not change the node.

        Replace only this node's outer signature, so that a spoiled certificate stays spoiled.
        """
        return None

    def abstraction(self) -> Mapping[str, Any]:
        """This node's part of the variables of its `Spec`, by name.

        It is asked before the start too, for the initial state. It must not change the node.
        """
        return {}


def message(name: str) -> Callable[[Handler], Handler]:
    """Declares a message type. Its handler is `def method(self, ctx, sender, body)`."""
    return _marker("message", name)


def timer(name: str) -> Callable[[Handler], Handler]:
    """Declares a timer. Its handler is `def method(self, ctx, key)`."""
    return _marker("timer", name)


def operator(name: str, *, member: bool = False) -> Callable[[Handler], Handler]:
    """Declares a request of the operator. Its handler is `def method(self, ctx)`.

    With `member`, each request is about one replica: `def method(self, ctx, member)`.
    """
    return _marker("member_operator" if member else "operator", name)


def _marker(kind: str, name: str) -> Callable[[Handler], Handler]:
    if not isinstance(name, str):
        kind = kind.removeprefix("member_")
        raise TypeError(f'@{kind} needs a name, as in @{kind}("ping")')
    _check_name(name)

    def mark(handler: Handler) -> Handler:
        vars(handler).setdefault("_nocturne_handles", []).append((kind, name))
        return handler

    return mark


class Fact:
    """Declares an event that formulas can name: `Fact("decided", "slot", "value")`.

    A "latched" fact stays true, a "pulsed" one is true for one step, and a "revocable" one is true
    until `Context.retract`, or until its node crashes. Only `retract` ends a "durable" one.
    """

    def __init__(self, name: str, *fields: str, lifetime: str = "latched") -> None:
        if lifetime not in ("latched", "pulsed", "revocable", "durable"):
            raise ValueError(
                f"the lifetime is latched, pulsed, revocable or durable, not {lifetime!r}"
            )
        self.name = _check_name(name)
        self.fields = [_check_name(field) for field in fields]
        self.lifetime = lifetime


class Parameter:
    """Declares a value that a scenario can set under `parameters:`.

    The default is a boolean, an integer (microseconds with `duration=True`), or one of `words`.
    """

    def __init__(
        self,
        name: str,
        default: bool | int | str,
        about: str = "",
        *,
        duration: bool = False,
        words: Sequence[str] = (),
    ) -> None:
        self.name, self.default, self.about = _check_name(name), default, about
        self.type: str | list[str]
        if words and default in list(words):
            self.type = list(words)
        elif not words and not duration and type(default) is bool:
            self.type = "boolean"
        elif not words and type(default) is int and default >= 0:
            self.type = "duration" if duration else "integer"
        else:
            raise ValueError(
                f"the default of {name} must be a boolean, an integer from 0, or one of words=[...]"
            )


class Model(ABC):
    """The sequential meaning of your own operations, for the property `Linearizable`.

    States, operations and results are JSON values.
    """

    operations: Sequence[str]
    """The names that a scenario's `clients.mix` can use."""
    initial: Any = None

    @abstractmethod
    def generate(self, name: str, number: int) -> Any:
        """Makes an operation of this name for a client. The number is unique in a run."""

    @abstractmethod
    def apply(self, state: Any, operation: Any) -> tuple[Any, Any]:
        """Returns the next state and the operation's result. It may change `state` in place."""


class System:
    """The checked declarations."""

    def __init__(
        self, node: type[Node], facts: Sequence[Fact], stores: Sequence[str], clients: object
    ) -> None:
        if not (isinstance(node, type) and issubclass(node, Node)):
            raise TypeError("serve needs a subclass of Node, not an object")
        if isinstance(stores, str):
            raise TypeError(f"stores is a list of names: [{stores!r}]")
        if not (clients in (None, "register", "kv") or isinstance(clients, Model)):
            raise ValueError('clients is "register", "kv", or an object of a subclass of Model')
        if clients is not None and node.on_request is Node.on_request:
            raise TypeError(f"{node.__name__} needs the method on_request to serve clients")
        _refuse_shared_state(node)
        self.node, self.clients = node, clients
        # The values are the names of methods, so that a subclass can override a handler.
        self.messages, self.timers = _handlers(node, "message"), _handlers(node, "timer")
        about_members = _handlers(node, "member_operator")
        self.requests = {**_handlers(node, "operator"), **about_members}
        self.operator = [{"name": name, "member": name in about_members} for name in self.requests]
        handlers = {*self.messages.values(), *self.timers.values(), *self.requests.values()}
        self.facts = {fact.name: fact for fact in facts}
        self.stores = [_check_name(store) for store in stores]
        self.has_files = False
        # The names in the hello's optional lists, such as "counters".
        self.names: dict[str, list[str]] = {}
        if len(self.facts) < len(facts):
            raise ValueError("two facts have the same name")
        hooks = [name for name in vars(Node) if name.startswith("on_")]
        _refuse_misspelt(node, hooks, handlers)
        for method in (*hooks, *sorted(handlers)):
            code = getattr(getattr(node, method), "__code__", None)
            if code and code.co_flags & _SUSPENDS:
                raise TypeError(f"{method} would never run: a handler cannot be async or yield")

    def hello(
        self, name: str, about: str, fault_model: str, parameters: Sequence[Parameter]
    ) -> dict[str, Any]:
        if not re.fullmatch("[a-z0-9-]+", name):
            raise ValueError(f"a system's name has lower-case letters, digits and dashes: {name!r}")
        if fault_model not in ("byzantine", "crash"):
            raise ValueError(f"the fault model is byzantine or crash, not {fault_model!r}")
        hello = {
            **HELLO_HEAD,
            "name": name,
            "about": about,
            "faultModel": fault_model,
            "notation": "python",
            "messages": list(self.messages),
            "timers": list(self.timers),
            "stores": self.stores,
            "facts": [vars(fact) for fact in self.facts.values()],
            "parameters": [vars(parameter) for parameter in parameters],
        }
        if isinstance(self.clients, Model):
            operations, initial = list(self.clients.operations), self.clients.initial
            hello["clients"] = {"model": "own", "operations": operations, "initial": initial}
        elif self.clients:
            hello["clients"] = {"model": self.clients}
        return hello


def _handlers(node: type[Node], kind: str) -> dict[str, str]:
    handlers: dict[str, str] = {}
    for base in reversed(node.__mro__):
        own: dict[str, str] = {}
        for method, value in vars(base).items():
            for marked, name in getattr(value, "_nocturne_handles", ()):
                if marked == kind and own.setdefault(name, method) != method:
                    raise ValueError(f"{own[name]} and {method} both handle the {kind} {name}")
        handlers.update(own)
    return handlers


def _refuse_misspelt(node: type[Node], hooks: list[str], handlers: set[str]) -> None:
    """A misspelt hook would never run, and the properties could hold for that reason."""
    missing = [hook for hook in hooks if getattr(node, hook) is getattr(Node, hook)]
    for name in sorted(set(dir(node)) - set(dir(Node)) - handlers):
        near = difflib.get_close_matches(name, missing, cutoff=0.85) if name[:2] == "on" else []
        if near and callable(getattr(node, name)):
            raise TypeError(
                f"Nocturne never calls {node.__name__}.{name}: did you mean {near[0]}? "
                f"If not, name it _{name}"
            )


def _refuse_shared_state(node: type[Node]) -> None:
    for base in node.__mro__:
        for name, value in vars(base).items():
            if isinstance(value, (list, dict, set, bytearray, deque)) and name[:2] != "__":
                raise TypeError(
                    f"all nodes would share {base.__name__}.{name}: set it in __init__, "
                    "or move it out of the class if it is a constant"
                )


def _check_name(name: str) -> str:
    if not isinstance(name, str) or not re.fullmatch("[A-Za-z][A-Za-z0-9_]*", name):
        raise ValueError(f"a name is a letter, then letters, digits and underscores: {name!r}")
    return name
