"""Python's own event loop and transports, on a selector that waits for Nocturne."""

from __future__ import annotations

import asyncio
import errno
import functools
import gc
import selectors
import signal
import threading
import weakref
from asyncio.selector_events import BaseSelectorEventLoop
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any

from ._context import MILLISECOND, SECOND
from ._files import lacking
from ._process import start_program
from ._sockets import reach_unix_socket, refusing
from ._surroundings import _change_built_in, _monotonic_clock, _refuse

if TYPE_CHECKING:
    from ._kernel import Kernel

# A task may poll with `sleep(0)`. So time passes even if the loop is never idle.
_TURNS_PER_MILLISECOND = 100


class Task(asyncio.Task[Any]):
    """Unlike the compiled class, it can get a hash that is not its address."""


class Future(asyncio.Future[Any]):
    """See `Task`."""


class Job(Future):
    """The result of an executor's job. If nobody reads its exception, the program has failed."""


class _Selector(selectors.SelectSelector):
    def __init__(self, kernel: Kernel) -> None:
        super().__init__()
        self.kernel, self.busy_turns = kernel, 0

    def register(self, fileobj: Any, events: int, data: Any = None) -> selectors.SelectorKey:
        key = super().register(fileobj, events, data)
        if key.fd not in self.kernel.network.sockets:
            _refuse("a wait for a real descriptor")
        return key

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        kernel, ready = self.kernel, self.ready()
        # An input may have come while the loop was reading the clock.
        has_callbacks = timeout == 0 or vars(kernel.loop)["_ready"]
        if ready or has_callbacks or kernel.loop.collect_failed_tasks():
            self.busy_turns += 1
            if self.busy_turns < _TURNS_PER_MILLISECOND:
                return ready
            timeout = MILLISECOND / SECOND
        self.busy_turns = 0
        if timeout is None:
            kernel.wait()
        else:
            kernel.wait_for_timer(kernel.latest + round(timeout * SECOND))
        return self.ready()

    def ready(self) -> list[tuple[selectors.SelectorKey, int]]:
        network, keys = self.kernel.network, self.get_map().values()
        return [(key, events) for key in keys if (events := key.events & network.events(key.fd))]


class Loop(BaseSelectorEventLoop):
    def __init__(self, kernel: Kernel) -> None:
        super().__init__(_Selector(kernel))
        self.set_debug(False)  # The environment must not change a run.
        self.set_task_factory(self._make_task)
        self._kernel, self._clock_resolution = kernel, 1e-9
        self._jobs: deque[tuple[Future, Any, tuple[Any, ...]]] = deque()
        self._failed: list[weakref.ref[asyncio.Future[Any]]] = []
        self._handlers: dict[int, Any] = {}
        self.is_in_job = False
        # For each lock that the job has taken, whether it is still held.
        self._job_locks: list[Any] = []
        for name in ("acquire", "__enter__"):
            self._watch_locks(type(threading.Lock()), name, "locked")
            self._watch_locks(type(threading.RLock()), name, "_is_owned")

    def time(self) -> float:
        return _monotonic_clock() / SECOND

    def create_future(self) -> Future:
        return Future(loop=self)

    async def create_connection(self, *values: Any, **options: Any) -> Any:
        """Refuses at once. Otherwise a failed dial would hide the reason."""
        if options.get("ssl"):
            _refuse("TLS")
        return await super().create_connection(*values, **options)

    def _make_task(self, loop: Any, coroutine: Any, **options: Any) -> Task:
        task = Task(coroutine, loop=loop, **options)
        task.add_done_callback(self._note_failure)
        return task

    def _note_failure(self, task: asyncio.Future[Any]) -> None:
        if task._log_traceback:
            self._failed.append(weakref.ref(task))

    def collect_failed_tasks(self) -> bool:
        """A task reports its exception when it is freed. In a cycle, that could outlast the run."""
        is_needed = any(getattr(each(), "_log_traceback", False) for each in self._failed)
        self._failed.clear()
        if is_needed:
            gc.collect()
        return is_needed

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        error = context.get("exception")
        # A correct program gets these two from asyncio's own streams.
        is_unread_reset = isinstance(error, OSError) and type(context.get("future")) is Future
        if isinstance(error, SystemExit):  # It has already ended the loop.
            return
        if error is not None and not is_unread_reset and type(error) is not asyncio.CancelledError:
            self._kernel.panic(error)
        super().call_exception_handler(context)

    def run_in_executor(self, executor: Any, func: Any, *args: Any) -> Future:  # type: ignore[override]
        if executor is not None and not isinstance(executor, ThreadPoolExecutor):
            _refuse(f"a {type(executor).__name__}")
        if getattr(executor, "_initializer", None):
            _refuse("an executor with an initializer")
        future = Job(loop=self)
        future.add_done_callback(self._note_failure)
        self._jobs.append((future, func, args))
        return future

    def _run_once(self) -> None:
        """Jobs run between the turns, as in an executor with one thread."""
        self._turn()
        while self._jobs:
            self._run_job(*self._jobs.popleft())

    def _turn(self) -> None:
        super()._run_once()  # type: ignore[misc]

    def _watch_locks(self, kind: type, name: str, is_held: str) -> None:
        real = getattr(kind, name)

        def acquire(lock: Any, *values: Any, **options: Any) -> Any:
            if self.is_in_job:
                self._job_locks.append(getattr(lock, is_held))
            return real(lock, *values, **options)

        _change_built_in(kind, {name: acquire})

    def can_pause_job(self) -> bool:
        """A task cannot wait for a job's lock, because the job is below it on the stack."""
        return self.is_in_job and not any(is_held() for is_held in self._job_locks)

    def turn_beside_job(self) -> None:
        """The tasks go on while a job waits for the disk."""
        self.is_in_job = False
        self._turn()
        self.is_in_job = True

    def _run_job(self, future: Future, function: Any, values: tuple[Any, ...]) -> None:
        if future.cancelled():
            return
        self.is_in_job, self._job_locks = True, []
        try:
            result = function(*values)
            if not future.cancelled():
                future.set_result(result)
        except Exception as error:  # noqa: BLE001
            if not future.cancelled():
                future.set_exception(error)
        self.is_in_job = False

    def add_signal_handler(self, sig: int, callback: Any, *args: Any) -> None:  # type: ignore[override]
        self._handlers[sig] = functools.partial(callback, *args)

    def remove_signal_handler(self, sig: int) -> bool:
        return self._handlers.pop(sig, None) is not None

    def terminate(self) -> None:
        """Handles SIGTERM."""
        plain = signal.getsignal(signal.SIGTERM)
        if handler := self._handlers.get(signal.SIGTERM):
            handler()
        elif callable(plain):
            plain(signal.SIGTERM, None)
        elif plain != signal.SIG_IGN:
            self._kernel.panic(SystemExit(128 + signal.SIGTERM))

    def _ignore(self, *values: Any, **options: Any) -> Any:
        """No thread ever wakes the loop."""

    _make_self_pipe = _close_self_pipe = _write_to_self = _ignore
    _make_ssl_transport = start_tls = refusing("TLS")
    subprocess_exec = subprocess_shell = start_program
    connect_read_pipe = connect_write_pipe = lacking("a pipe", errno.ENOSYS)
    create_unix_connection = create_unix_server = reach_unix_socket
