"""One process for each instance of a program, because libraries keep global variables."""

from __future__ import annotations

import contextlib
import faulthandler
import gc
import os
import signal
import sys
import time
import traceback
from collections.abc import Callable
from os import _exit  # The kernel replaces the one in `os`.
from typing import Any, NoReturn

from ._context import to_json
from ._isolation import isolate
from ._kernel import Kernel
from ._program import ProgramSystem
from ._real_files import forbid_writes
from ._server import Server, _decode
from ._top_levels import FurtherRelay, Refusal, TopLevels

_SECONDS_TO_WRITE_A_STACK = 0.3


class _Fork:
    """Forks. Each of the two processes gets its ends of the pipes; `pid` is 0 in the new one."""

    def __init__(self) -> None:
        down, up = os.pipe(), os.pipe()
        self.pid = os.fork()
        incoming, outgoing = (up, down) if self.pid else (down, up)
        os.close(incoming[1])
        os.close(outgoing[0])
        self.source, self.sink = os.fdopen(incoming[0], "rb"), os.fdopen(outgoing[1], "wb")

    def write(self, line: str) -> None:
        sys.stderr.flush()
        with contextlib.suppress(BrokenPipeError):  # The next read finds the end.
            self.sink.write((line + "\n").encode("utf-8", "backslashreplace"))
            self.sink.flush()

    def close(self) -> None:
        self.source.close()
        with contextlib.suppress(BrokenPipeError):
            self.sink.close()

    def end(self) -> int:
        """Returns the exit code."""
        os.kill(self.pid, signal.SIGKILL)
        self.close()
        return os.waitstatus_to_exitcode(os.waitpid(self.pid, 0)[1])


class _RemoteFork:
    """A node that a further relay has forked."""

    def __init__(self, relay: FurtherRelay, instance: int) -> None:
        self.relay, self.instance = relay, instance
        self.pid, self.source, self.write = relay.process.pid, relay.source, relay.write

    def close(self) -> None:
        """Other nodes share the pipes."""

    def end(self) -> int:
        """Returns the exit code of the relay, if that has ended."""
        self.write(to_json({"seq": 0, "in": "drop", "drop": [self.instance]}))
        return 0 if self.source.readline() else self.relay.process.wait()


class Relay(Server):
    """Passes each line to the process of its instance. It runs no node itself."""

    system: ProgramSystem

    def __init__(
        self,
        system: ProgramSystem,
        hello: str,
        read: Callable[[], bytes],
        write: Callable[[str], None],
    ) -> None:
        super().__init__(system, read, write)
        self.forks: dict[int, _Fork | _RemoteFork] = {}
        self.current = 0
        self.top_levels = TopLevels(hello)
        self.obstacle = isolate(system)
        signal.signal(signal.SIGQUIT, self.show_stack)

    def run(self) -> None:
        try:
            while line := self.read():
                self.write(self.answer(line.decode().rstrip("\n")))
        finally:
            self.end(*self.forks)

    def answer(self, line: str) -> str:
        given = _decode(line)[0]
        if "in" not in given:  # It answers a choice or a file call.
            return self.pass_on(line)
        self.seq = given["seq"]
        self.end(*given.get("drop", ()), given.get("replaces"))
        if given["in"] == "drop":  # It comes from the first relay.
            return "{}"
        if "id" not in given:
            return f'{{"seq":{self.seq},{self.ask_model(given)}}}'
        self.current = given["id"]
        try:
            if given["in"] == "start":
                self.start(given)
        except Refusal as refusal:
            return f'{{"seq":{self.seq},"refused":{to_json(str(refusal))}}}'
        return self.pass_on(line)

    def pass_on(self, line: str) -> str:
        fork = self.forks[self.current]
        fork.write(line)
        if (reply := fork.source.readline()).endswith(b"\n"):
            return reply[:-1].decode()
        code = self.forks.pop(self.current).end()
        how = f"exited with code {code}" if code >= 0 else f"was killed by signal {-code}"
        return f'{{"seq":{self.seq},"do":[],"panic":"the program {how}"}}'

    def start(self, given: dict[str, Any]) -> None:
        if self.obstacle:
            raise Refusal(self.obstacle)
        self.end(self.current)
        if relay := self.top_levels.find_relay(given):
            self.forks[self.current] = _RemoteFork(relay, self.current)
            return
        fork = _Fork()
        if fork.pid == 0:
            self.become_node(fork)
        self.forks[self.current] = fork

    def become_node(self, fork: _Fork) -> NoReturn:
        try:
            for other in self.forks.values():
                other.close()
            forbid_writes()
            faulthandler.register(signal.SIGQUIT, 2, all_threads=False)
            # Finalizers must run at the same moments, whatever the relay has done before.
            gc.freeze()
            gc.collect()
            Kernel(Server(self.system, fork.source.readline, fork.write)).run(self.system.main)
        except BaseException:  # noqa: BLE001
            traceback.print_exc()
        finally:
            _exit(1)

    def end(self, *instances: Any) -> None:
        for instance in instances:
            if fork := self.forks.pop(instance, None):
                fork.end()

    def show_stack(self, *details: object) -> None:
        """Nocturne has waited too long for a reply."""
        if fork := self.forks.get(self.current):
            os.kill(fork.pid, signal.SIGQUIT)
            time.sleep(_SECONDS_TO_WRITE_A_STACK)
        sys.exit(1)
