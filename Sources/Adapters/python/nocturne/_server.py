"""The child's side of Sources/Guides/WireProtocol.md."""

from __future__ import annotations

import json
import os
import re
import sys
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from . import _context
from ._context import Context, to_json
from ._declarations import Cost, Mutant, Property, Spec, Tuning, to_tla
from ._program import Main, ProgramSystem
from ._state import CannotDescribe, Describer
from ._system import Fact, Message, Model, Node, Parameter, System

_decode = json.JSONDecoder().raw_decode

# If set, `serve` calls this with the system and its hello, and starts no server.
intercept: Callable[[System, dict[str, Any]], None] | None = None


def serve(
    node: type[Node] | Main,
    name: str,
    *,
    about: str = "",
    fault_model: str = "byzantine",
    assumes: Mapping[str, Any] | None = None,
    facts: Sequence[Fact] = (),
    parameters: Sequence[Parameter] = (),
    stores: Sequence[str] = (),
    files: bool = False,
    connections: bool = False,
    clients: str | Model | None = None,
    ask_all: bool = False,
    once: bool = False,
    messages: Sequence[str] = (),
    operator: Mapping[str, bool] | None = None,
    properties: Sequence[Property] = (),
    deadline: int | None = None,
    mutants: Sequence[Mutant] = (),
    spec: Spec | None = None,
    tuning: Tuning | None = None,
    implements: Sequence[str] = (),
    costs: Sequence[Cost] = (),
    counters: Sequence[str] = (),
    gauges: Sequence[str] = (),
    stages: Sequence[str] = (),
    phases: Sequence[str] = (),
) -> None:
    """Hosts nodes of this class until Nocturne ends. From here on, output goes to standard error.

    Args:
        node: A subclass of `Node`, or an `async def main(node)`; see `Program`.
        name: What a scenario's `system:` says.
        fault_model: "byzantine" or "crash".
        assumes: The rest of the fault model, as in a scenario: `{"links": "reliable"}`.
        files: Adds `Context.files` and the store `files`.
        connections: Makes the links between replicas connections; see `Node.on_connected`.
        clients: Adds clients and the property `Linearizable`: "register", "kv", or a `Model`.
        ask_all: Whether the clients send new requests to all replicas by default.
        once: Whether each attempt of a client reaches one replica at most once; see `Program.fail`.
        messages: The types that a `Program` can `send`.
        operator: The operator's requests to a `Program`, and whether each is about one replica.
        deadline: The default of `liveness.within`, in microseconds. A property must use `within`.
        implements: The scenario's fields that the nodes obey: "leaders", "topology", "payload",
            "spares".
        counters, gauges, stages: The names for `Context.count`, `gauge` and `latency`.
        phases: The parts of a client's latency; see `Context.end_phase`. The last is the reply.
    """
    if isinstance(node, type) or not callable(node):
        system = System(node, facts, stores, clients)
        if once or messages or operator:
            raise TypeError("once, messages and operator are only for an `async def main(node)`")
    elif connections or spec or intercept:
        raise TypeError("connections, spec and nocturne.testing need a subclass of Node")
    else:
        system = ProgramSystem(node, facts, stores, clients, messages, operator or {})
    node = system.node
    system.has_files = files
    for hook in ("on_connected", "on_disconnected"):
        if not connections and getattr(node, hook) is not getattr(Node, hook):
            raise TypeError(f"Nocturne calls {hook} only with serve(connections=True)")
    lists = {
        "implements": implements,
        "counters": counters,
        "gauges": gauges,
        "stages": stages,
        "phases": phases,
    }
    for kind, names in lists.items():
        if isinstance(names, str):
            raise TypeError(f"{kind} is a list of names: [{names!r}]")
        system.names[kind] = list(names)
    optional = {
        **system.names,
        "properties": [each._asdict() for each in properties],
        "mutants": [each._asdict() for each in mutants],
        "costs": [each._asdict() for each in costs],
        "files": files,
        "program": isinstance(system, ProgramSystem) and "forked",
        "resigns": node.resign is not Node.resign,
        "connections": connections,
        "operator": system.operator,
        "assumes": assumes,
        "deadline": deadline,
        "tuning": tuning and tuning.hello(),
        "spec": spec and spec.hello(_initial_abstraction(node)),
    }
    system.names.update(
        mutants=[each.name for each in mutants], costs=[each.name for each in costs]
    )
    declared = system.hello(name, about, fault_model, parameters)
    declared.update({field: value for field, value in optional.items() if value})
    if ask_all:
        if clients is None:
            raise ValueError("ask_all needs clients")
        declared["clients"]["askAll"] = True
    if once:
        if clients is None:
            raise ValueError("once needs clients")
        declared["clients"]["once"] = True
    if intercept:
        intercept(system, declared)
    else:
        _context.is_served = True
        try:
            if refusal := _context.refusal_of_early_imports(_context.early_imports):
                raise RuntimeError(refusal)
            _host(system, to_json(declared))
        finally:
            _context.is_served = False


def _initial_abstraction(node: type[Node]) -> Mapping[str, Any]:
    # Otherwise `__init__` need not work outside a step.
    return {} if node.abstraction is Node.abstraction else node().abstraction()


def _host(system: System, hello: str) -> None:
    if os.getenv("NOCTURNE_IDENTIFY"):
        hello += " " + _code_digest()
    if os.isatty(0):
        sys.exit(f"Nocturne starts this program: nocturne --node 'python3 {sys.argv[0]}' list")
    read, write = _take_standard_streams()
    # A debugger would find no terminal here. `python -m nocturne` stops at these calls.
    sys.breakpointhook = lambda *values, **options: None
    if folder := os.getenv("NOCTURNE_RECORD"):
        read = _recording(read, os.path.join(folder, str(os.getpid())))
    if isinstance(system, ProgramSystem):
        from ._forks import Relay  # It imports asyncio, which is slow.

        server: Server = Relay(system, read, write)
    else:
        server = Server(system, read, write)
    try:
        write(hello)
        server.run()
    except (BrokenPipeError, KeyboardInterrupt):
        pass  # Nocturne has ended, and says why.


def _recording(read: Callable[[], bytes], path: str) -> Callable[[], bytes]:
    """Copies each input to a file at once, because the node may end the process."""
    file = open(path, "wb", buffering=0)  # noqa: SIM115 (open until the process ends)

    def read_and_copy() -> bytes:
        line = read()
        file.write(line)
        return line

    return read_and_copy


def _code_digest() -> str:
    """A hash of all loaded modules, except those that come with Python or its installation."""
    import glob
    from hashlib import blake2b

    digest, standard = blake2b(), {*getattr(sys, "stdlib_module_names", ()), "sitecustomize"}
    paths = [
        getattr(module, "__file__", None) or ""
        for name, module in sorted(sys.modules.items())
        if name.partition(".")[0] not in standard
    ]
    # A handler may import a module later.
    folder = glob.escape(os.path.dirname(os.path.abspath(sys.argv[0])))
    paths += sorted(glob.glob(f"{folder}/*.py") + glob.glob(f"{folder}/*/*.py"))
    for path in filter(os.path.isfile, paths):
        with open(path, "rb") as file:
            digest.update(blake2b(file.read()).digest())
    return digest.hexdigest()


def _take_standard_streams() -> tuple[Callable[[], bytes], Callable[[str], None]]:
    """Moves the pipes to private descriptors, where `print` and `input` cannot reach them."""
    source, sink = open(os.dup(0), "rb"), os.dup(1)  # noqa: SIM115 (open until the process ends)
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    os.dup2(2, 1)
    sys.stdout.flush()
    sys.stdout = sys.stderr
    flush = sys.stderr.flush

    def write(line: str) -> None:
        flush()  # A trace shows the output beside the step that wrote it.
        data = (line + "\n").encode("utf-8", "backslashreplace")
        while data:
            data = data[os.write(sink, data) :]

    return source.readline, write


def _message(given: dict[str, Any]) -> Message:
    return Message(*(given.get(field, 0) for field in Message._fields))


class Server:
    """Answers each input with one reply."""

    def __init__(
        self, system: System, read: Callable[[], bytes], write: Callable[[str], None]
    ) -> None:
        self.system, self.read, self.write = system, read, write
        self.instances: dict[int, tuple[Node, Context]] = {}
        # The last description of each instance, to notice a `forge` that changes it.
        self.states: dict[int, str] = {}
        self.describe = Describer(system.node).text
        self.seq = 0
        # Whether a node's exception becomes a panic. A debugger wants to see it instead.
        self.catches = True

    def run(self) -> None:
        while line := self.read():
            given = _decode(line.decode())[0]
            self.seq = given["seq"]
            for gone in given.get("drop", ()):
                self.instances.pop(gone, None)
                self.states.pop(gone, None)
            fields = self.step(given) if "id" in given else self.ask_model(given)
            self.write(f'{{"seq":{self.seq},{fields}}}')

    def step(self, given: dict[str, Any]) -> str:
        kind, instance = given["in"], given["id"]
        effects: list[str] = []
        if kind == "start":
            ctx = Context(self.system, self.choose, given)
        else:
            node, ctx = self.instances[instance]
        ctx._input, ctx._writes, ctx._read_clock = given, 0, False
        is_question = kind in ("forge", "resign")
        ctx._effects = None if is_question else effects
        _context.current = ctx
        try:
            if kind == "start":
                ctx._mount(self.call_files)
                node = self.system.node()
                self.instances[instance] = node, ctx
                node.on_start(ctx)
            elif kind == "forge":
                seen = [_message(each) for each in given["seen"]]
                effects.extend(ctx._forgery(forged) for forged in node.forge(ctx, seen))
            elif kind == "resign":
                if (signed := node.resign(ctx, _message(given))) is not None:
                    effects.append(ctx._forgery(signed))
            else:
                self.dispatch(node, ctx, kind, given)
            if ctx._surroundings:
                ctx._surroundings.end_step(ctx)
        except (Exception, SystemExit) as error:
            if not self.catches or isinstance(error, SystemExit) and _is_ours(error):
                raise
            unread = ',"readClock":false' if given.get("describe") and not ctx._read_clock else ""
            return f'"panic":{to_json(_report(error))}{unread}'
        finally:
            ctx._effects = _context.current = None
        fields = f'"do":[{",".join(effects)}]'
        if "abstract" in given:
            try:
                variables = {name: to_tla(value) for name, value in node.abstraction().items()}
            except Exception as error:  # noqa: BLE001
                text = f"abstraction() must return the variables by name: {_report(error)}"
                return f'"panic":{to_json(text)}'
            fields += f',"abstraction":{to_json(variables)}'
        if is_question or given.get("describe"):
            fields += ',"readClock":true' if ctx._read_clock else ',"readClock":false'
        if is_question:
            if instance in self.states and self.states[instance] != self.describe(node, ctx):
                sys.exit(f"error: {type(node).__name__}.{kind} must not change the node")
        elif self.states:
            self.states.pop(instance, None)
        if given.get("describe"):
            try:
                self.states[instance] = state = self.describe(node, ctx)
            except Exception as error:  # noqa: BLE001
                # This is no bug in the protocol, so it is no panic. Only `check` needs the state.
                known = isinstance(error, CannotDescribe)
                reason = str(error) if known else f"cannot describe the node: {_report(error)}"
                if isinstance(error, CannotDescribe) and error.partial:
                    fields += f',"state":{error.partial}'
                return f'{fields},"undescribed":{to_json(reason)}'
            return f'{fields},"state":{state}'
        return fields

    def dispatch(self, node: Node, ctx: Context, kind: str, given: dict[str, Any]) -> None:
        if kind == "message":
            getattr(node, self.system.messages[given["type"]])(ctx, given["from"], given["body"])
        elif kind == "timer":
            getattr(node, self.system.timers[given["name"]])(ctx, given["key"])
        elif kind == "stored":
            node.on_stored(ctx, given["of"])
        elif kind == "storeFailed":
            node.on_store_failed(ctx, given["of"])
        elif kind == "request":
            node.on_request(ctx, given["client"], given["request"], given["operation"])
        elif kind in ("connected", "disconnected"):
            getattr(node, "on_" + kind)(ctx, given["from"])
        elif kind == "operator":
            member = [given["member"]] if "member" in given else []
            getattr(node, self.system.requests[given["name"]])(ctx, *member)
        else:
            sys.exit(f"error: this adapter does not know the input {kind!r}")

    def ask_model(self, given: dict[str, Any]) -> str:
        # An exception here ends the child: a broken model is no verdict on the nodes.
        model, kind = self.system.clients, given["in"]
        if isinstance(model, Model) and kind == "generate":
            return f'"operation":{to_json(model.generate(given["name"], given["number"]))}'
        if isinstance(model, Model) and kind == "apply":
            applied = model.apply(given["state"], given["operation"])
            if not isinstance(applied, tuple) or len(applied) != 2:
                sys.exit(f"error: {type(model).__name__}.apply must return (state, result)")
            return f'"state":{to_json(applied[0])},"result":{to_json(applied[1])}'
        sys.exit(f"error: this adapter does not know the input {kind!r}")

    def choose(self, count: int) -> int:
        return int(self.ask(f'"choose":{count}')["chosen"])

    def call_files(self, call: list[Any], after: int) -> dict[str, Any]:
        return self.ask(f'"file":{to_json(call)},"after":{after}')

    def ask(self, fields: str) -> dict[str, Any]:
        self.write(f'{{"seq":{self.seq},{fields}}}')
        line = self.read()
        if not line:
            sys.exit(0)
        return dict(_decode(line.decode())[0])


def _is_ours(error: BaseException) -> bool:
    """Whether this file has raised the error."""
    place = error.__traceback__
    while place and place.tb_next:
        place = place.tb_next
    return place is not None and place.tb_frame.f_code.co_filename == __file__


def _cause(error: BaseException) -> tuple[BaseException | None, str]:
    """The error that led to this one, and the line that Python prints between the two."""
    if error.__cause__ or error.__suppress_context__:
        link = "The above exception was the direct cause of the following exception:"
        return error.__cause__, link
    return error.__context__, "During handling of the above exception, another exception occurred:"


def _report(error: BaseException) -> str:
    """Prints the user's part of the traceback. Returns a text that is equal in every process."""
    import traceback  # Slow to import, and most children never need it.

    frames = traceback.extract_tb(error.__traceback__)
    ours = [os.path.dirname(frame.filename) == os.path.dirname(__file__) for frame in frames]
    while ours and ours[0]:
        del frames[0], ours[0]
    # The frames below a call of the context are ours, or belong to `json`.
    del frames[ours.index(True) if True in ours else len(frames) :]
    cause, link = _cause(error)
    if cause:
        traceback.print_exception(type(cause), cause, cause.__traceback__)
        sys.stderr.write(link + "\n")
    summary = "".join(traceback.format_exception_only(type(error), error))
    sys.stderr.write("Traceback (most recent call last):\n" + "".join(frames.format()) + summary)
    # Addresses, and the order within a set, differ between processes.
    text = re.sub(r" at 0x[0-9a-fA-F]+", "", summary.splitlines()[0])
    text = re.sub(r"\{.*", "{...}", text)
    # One helper can raise for many bugs, so its caller belongs to the place.
    places = [f"{os.path.basename(frame.filename)}:{frame.lineno}" for frame in frames[:-3:-1]]
    if places:
        text += f" ({' from '.join(places)})"
    return text
