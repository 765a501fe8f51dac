"""The child's side of Sources/Guides/WireProtocol.md."""

from __future__ import annotations

import json
import os
import re
import sys
from collections.abc import Callable, Iterable
from os import getpid  # The sandbox replaces the one in `os`.
from typing import Any, NoReturn

from . import _context
from ._context import Context, to_json
from ._declarations import to_tla
from ._state import CannotDescribe, Describer
from ._system import Message, Model, Node, System

_decode = json.JSONDecoder().raw_decode


def mount(ctx: Context, backend: Callable[[list[Any], int], dict[str, Any]]) -> None:
    if ctx._system.has_files:
        from ._files import Files  # Most children never need it.

        ctx._files = Files(ctx, backend)


def own_files(modules: Iterable[str]) -> list[str]:
    """The files of these modules, except those that come with Python or its installation."""
    standard = {*getattr(sys, "stdlib_module_names", ()), "sitecustomize"}
    own = (name for name in sorted(modules) if name.partition(".")[0] not in standard)
    files = (getattr(sys.modules[name], "__file__", None) for name in own)
    return [file for file in files if isinstance(file, str)]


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
        self.modules = set(sys.modules)

    def run(self) -> None:
        while line := self.read():
            given = _decode(line.decode())[0]
            self.seq = given["seq"]
            for gone in given.get("drop", ()):
                self.instances.pop(gone, None)
                self.states.pop(gone, None)
            fields = self.step(given) if "id" in given else self.ask_model(given)
            self.write(f'{{"seq":{self.seq},{fields}{self.new_imports()}}}')

    def new_imports(self) -> str:
        """The field that names the modules which came after the hello, so that shards know them."""
        if len(sys.modules) == len(self.modules):
            return ""
        new = sys.modules.keys() - self.modules
        paths = own_files(name for name in new if name.partition(".")[0] != __package__)
        self.modules = set(sys.modules)
        return f',"read":{to_json(paths)}' if paths else ""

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
                mount(ctx, self.call_files)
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
            return _panic(error) + unread
        finally:
            ctx._effects = _context.current = None
        fields = f'"do":[{",".join(effects)}]'
        if "abstract" in given:
            try:
                variables = {name: to_tla(value) for name, value in node.abstraction().items()}
            except Exception as error:  # noqa: BLE001
                return _panic(error, "abstraction() must return the variables by name: ")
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

    def report_exits(self) -> None:
        """Lets `os._exit` in a step send its frames first."""
        real_exit, process = os._exit, getpid()

        def report_and_exit(status: int) -> NoReturn:
            if _context.current and getpid() == process:
                from ._panics import panic_of

                code = status % 256
                panic = panic_of(SystemExit(code), f"your program exited with code {code}")
                self.write(f'{{"seq":{self.seq},"exit":{code},"panic":{to_json(panic)}}}')
            real_exit(status)

        os._exit = report_and_exit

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


def _panic(error: BaseException, prefix: str = "") -> str:
    """The field of the reply."""
    from ._panics import panic_of  # Slow to import, and most children never need it.

    return f'"panic":{to_json(panic_of(error, prefix + _report(error)))}'


def _report(error: BaseException) -> str:
    """Prints the user's part of the traceback. Returns a text that is equal in every process."""
    import traceback

    from ._panics import cause_of

    frames = traceback.extract_tb(error.__traceback__)
    ours = [os.path.dirname(frame.filename) == os.path.dirname(__file__) for frame in frames]
    while ours and ours[0]:
        del frames[0], ours[0]
    # The frames below a call of the context are ours, or belong to `json`.
    del frames[ours.index(True) if True in ours else len(frames) :]
    cause, link = cause_of(error)
    if cause:
        traceback.print_exception(type(cause), cause, cause.__traceback__)
        sys.stderr.write(link + "\n")
    summary = "".join(traceback.format_exception_only(type(error), error))
    sys.stderr.write("Traceback (most recent call last):\n" + "".join(frames.format()) + summary)
    # Addresses, and the order within a set, differ between processes.
    text = re.sub(r" at 0x[0-9a-fA-F]+", "", summary.splitlines()[0] if frames else summary.strip())
    text = re.sub(r"\{.*", "{...}", text)
    # One helper can raise for many bugs, so its caller belongs to the place.
    places = [f"{os.path.basename(frame.filename)}:{frame.lineno}" for frame in frames[:-3:-1]]
    if places:
        text += f" ({' from '.join(places)})"
    return text
