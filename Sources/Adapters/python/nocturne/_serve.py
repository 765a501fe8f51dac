"""Declares a system to Nocturne, and starts the server for its kind of node."""

from __future__ import annotations

import os
import signal
import sys
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from . import _context, _readings
from ._context import to_json
from ._declarations import Cost, Mutant, Property, Spec, Tuning
from ._program import Main, ProgramSystem
from ._server import Server, own_files
from ._system import Fact, Model, Node, Parameter, System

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
            "spares". With "oneVoteEach", a scenario cannot have `stake`.
        counters, gauges, stages: The names for `Context.count`, `gauge` and `latency`.
        phases: The parts of a client's latency; see `Context.end_phase`. The last is the reply.
    """
    _readings.stop_watching()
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

        server: Server = Relay(system, hello, read, write)
    else:
        server = Server(system, read, write)
        server.report_exits()
    try:
        write(hello)
        server.run()
    except BrokenPipeError:
        pass  # Nocturne has ended, and says why.


def _recording(read: Callable[[], bytes], path: str) -> Callable[[], bytes]:
    """Copies each input to a file at once, because the node may end the process."""
    file = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o666)

    def read_and_copy() -> bytes:
        line = read()
        os.write(file, line)
        return line

    return read_and_copy


def _code_digest() -> str:
    """A hash of all loaded modules, except those that come with Python or its installation."""
    import glob
    from hashlib import blake2b

    digest, paths = blake2b(), own_files(sys.modules)
    # A handler may import a module later.
    folder = glob.escape(os.path.dirname(os.path.abspath(sys.argv[0])))
    paths += sorted(glob.glob(f"{folder}/*.py") + glob.glob(f"{folder}/*/*.py"))
    for path in filter(os.path.isfile, paths):
        with open(path, "rb") as file:
            digest.update(blake2b(file.read()).digest())
    return digest.hexdigest()


def _take_standard_streams() -> tuple[Callable[[], bytes], Callable[[str], None]]:
    """Moves the pipes to private descriptors, where `print` and `input` cannot reach them."""
    # An interrupt comes from outside. Like any kill, it must not look like a panic or an exit.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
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
