"""The steps of one program. A step ends where the program would wait for the operating system."""

from __future__ import annotations

import asyncio
import atexit
import contextlib
import errno
import gc
import io
import os
import random
import signal
import sys
import threading
import traceback
from collections.abc import Callable, Iterator
from os import _exit
from typing import Any, NoReturn

from . import _context, _surroundings
from ._context import to_json
from ._files import Files
from ._loop import Loop
from ._panics import is_users, panic_of
from ._process import set_zone
from ._program import WAKE, Main, Program
from ._readings import argument_lists
from ._real_files import is_in_package, look_at
from ._server import Server, _decode, _report
from ._sockets import Network
from ._surroundings import Surroundings, _monotonic_clock, _refuse

# A loop may wait for the clock. A reading takes 1 µs, and after this many without a wait, 100 µs.
_QUICK_READINGS = 10_000
_POLLING_PERIOD = 1_000


class Kernel(Surroundings):
    def __init__(self, server: Server) -> None:
        super().__init__()
        self.server = server
        start = self.read()
        self.node = node = Program(server.system, server.choose, start)
        node._effects, node._surroundings = [], self
        node._files = Files(node, self.call_files)
        # Two generators, because `random.seed` must not change `os.urandom`.
        self.random = random.Random(start["seed"])
        random.seed(self.random.getrandbits(64))
        for generator, *_ in _surroundings.unseeded:
            generator.seed(self.random.getrandbits(64))
        for arguments in argument_lists():
            arguments += start.get("role", {}).get("args", [])[1:]
        # Not `putenv`, which would also reach the real loader and the C library.
        variables = [each.encode().split(b"=", 1) for each in start["environment"]]
        vars(os.environ)["_data"].clear()
        vars(os.environ)["_data"].update(variables)
        self.network = Network(node, self.call_sockets)
        self.loop = Loop(self)
        asyncio.set_event_loop(self.loop)
        node._loop, node._inputs, node._pending = self.loop, asyncio.Queue(), {}
        # The monotonic time for which the timer is set.
        self.wake: int | None = None
        self.earliest_wake = 0
        self.is_exiting = False
        # The changes of files for which calls wait.
        self.unwritten: set[int] = set()
        # The time that all readings of the clock have taken, and the text of the latest `lacks`.
        self.busy, self.lacked = 0, ""

    def run(self, main: Main) -> NoReturn:
        _context.current, _surroundings.is_program = self.node, True
        set_zone()
        vars(threading.main_thread())["_native_id"] = os.getpid()
        os._exit = lambda status: self.panic(SystemExit(status))
        try:
            try:
                task = self.loop.create_task(self.watch(main))  # noqa: F841 (keeps the task alive)
                self.loop.run_forever()
                raise SystemExit("the program has stopped its event loop")
            except SystemExit:
                self.clean_up()
                raise
        except BaseException as error:  # noqa: BLE001
            self.panic(error)

    async def watch(self, main: Main) -> None:
        try:
            await main(self.node)
        except BaseException as error:
            if self.is_exiting or isinstance(error, SystemExit):
                raise
            self.panic(error)
        if "role" in self.node._start and not self.is_exiting:
            sys.exit(0)

    def clean_up(self) -> None:
        """Does what `asyncio.run` and the interpreter do before an exit."""
        self.is_exiting, self.loop.is_in_job = True, False
        if tasks := asyncio.all_tasks(self.loop):
            for task in tasks:
                task.cancel()
            self.loop.run_until_complete(asyncio.wait(tasks))
        atexit._run_exitfuncs()
        for file in [each for each in gc.get_objects() if issubclass(type(each), io.IOBase)]:
            with contextlib.suppress(OSError, ValueError):
                file.flush()

    def read(self) -> dict[str, Any]:
        if not (line := self.server.read()):
            _exit(0)
        given: dict[str, Any] = _decode(line.decode())[0]
        self.server.seq = given.get("seq", self.server.seq)
        return given

    def reply(self, field: str, value: str) -> None:
        server = self.server
        server.write(f'{{"seq":{server.seq},"{field}":{value}{server.new_imports()}}}')

    def wait(self, until: int | None = None) -> None:
        """Ends the step, and takes one input. That runs none of the program's code."""
        node = self.node
        if until is None and self.wake is not None:
            node.cancel_timer(WAKE)
        elif until is not None and until != self.wake:
            node.set_timer(WAKE, max(until - node.monotonic, 1))
        self.wake = until
        self.end_step(node)
        with _without_finalizers():
            self.reply("do", self.take_effects())
            node._input, node._effects, node._writes = self.read(), [], 0
            self.take(node._input)

    def wait_for_timer(self, until: int) -> None:
        """Waits for the loop's next timer. As with epoll, polling gets one wake a millisecond."""
        self.network.end_step()
        if self.node._input["in"] == "timer" and not self.node._effects:
            self.earliest_wake = self.node.monotonic + _POLLING_PERIOD
        self.wait(max(until, self.earliest_wake))

    def take_effects(self) -> str:
        self.network.end_step()
        return f"[{','.join(self.node._effects or ())}]"

    def take(self, given: dict[str, Any]) -> None:
        kind = given["in"]
        if kind == "timer":
            self.wake = None
        elif kind == "written":
            self.unwritten.discard(given["of"])
        elif kind == "sockets":
            self.network.take(given["news"])
        elif kind == "sigterm":
            self.loop.call_soon(self.loop.terminate)
        elif kind not in ("pause", "resume"):  # Those are for the roles in Go.
            self.node._take(given)

    def call_sockets(self, calls: str) -> dict[str, Any]:
        with _without_finalizers():
            self.reply("sockets", calls)
            return self.read()

    def call_files(self, call: list[Any], after: int) -> dict[str, Any]:
        if call[0] in ("stat", "listdir") and is_in_package(call[1]):
            try:
                return {"result": look_at(*call), "tickets": 0}
            except OSError as error:
                return {"error": errno.errorcode[error.errno or errno.EIO], "tickets": 0}
        if not self.server.system.has_files:
            _refuse(f"a real file ({call[0]} {call[1]}); pass files=True to serve")
        with _without_finalizers():
            answer = self.server.call_files(call, len(self.node._effects or ()))
        if "until" in answer:
            self.unwritten.add(answer["until"])
        # In other calls, a buffered file may hold a lock.
        can_pause = call[0] == "fsync" and self.loop.can_pause_job()
        wait: Callable[[], None] = self.loop.turn_beside_job if can_pause else self.wait
        while answer.get("until") in self.unwritten:
            wait()
        return {**answer, "tickets": 0}

    def count_reading(self) -> int:
        self.readings += 1
        duration = 1 if self.readings <= _QUICK_READINGS else 100
        self.elapsed += duration
        self.busy += duration
        if self.readings > _QUICK_READINGS and not self.loop.is_in_job:
            # The node's later effects, and its crashes, then have their right times.
            until, self.elapsed = self.node.monotonic + self.elapsed, 0
            while self.node.monotonic < until:
                self.wait(until)
            self.readings = _QUICK_READINGS
        return self.elapsed

    def lack(self, what: str) -> None:
        if what != self.lacked:
            self.lacked = what
            self.node._add(to_json(["lacks", what]))

    def sleep(self, duration: int) -> None:
        if self.loop.is_in_job:
            _refuse("a job of an executor that sleeps or waits, which needs a thread")
        until = _monotonic_clock() + duration
        while _monotonic_clock() < until:
            self.wait(until)

    def refuse(self, error: Exception) -> NoReturn:
        """Ends at once, so that the program cannot catch it."""
        frames = [each for each in traceback.extract_stack() if is_users(each.filename)]
        traceback.print_list(frames[1:])  # The first one calls `serve`.
        self.reply("refused", to_json(str(error)))
        _exit(1)

    def panic(self, error: BaseException) -> NoReturn:
        if isinstance(error, SystemExit) and error.code in (None, 0, 128 + signal.SIGTERM):
            text = f"the program exited with code {error.code or 0}"
        else:
            text = _report(_without_plumbing(error))
        fields = to_json(panic_of(error, text))
        if isinstance(error, SystemExit):
            code = error.code if isinstance(error.code, int) else error.code is not None
            fields += f',"exit":{code % 256}'
        self.reply("panic", f'{fields},"do":{self.take_effects()}')
        _exit(1)


@contextlib.contextmanager
def _without_finalizers() -> Iterator[None]:
    """A finalizer can have effects or panic, which is impossible while Nocturne has the word."""
    was_enabled = gc.isenabled()
    gc.disable()
    yield
    if was_enabled:
        gc.enable()


def _without_plumbing(error: BaseException) -> BaseException:
    """Leaves only the program's frames. A place in asyncio would be the same for many bugs."""
    places, place = [], error.__traceback__
    while place:
        if is_users(place.tb_frame.f_code.co_filename):
            places.append(place)
        place = place.tb_next
    for outer in reversed(places):
        outer.tb_next, place = place, outer
    return error.with_traceback(place) if place else error
