"""Gives a program's top levels the variables and the arguments of each node.

A node is forked from a process whose top levels have got the answers that the node would give.
If the first process is no such one, a further relay runs them again, with the node's settings.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import runpy
import subprocess
import sys
import traceback
from typing import IO, Any, NamedTuple, NoReturn, cast

from . import _readings
from ._holders import is_called_by_program, is_standard
from ._machine import DEFAULT, USER_VARIABLES
from ._readings import ALL, ARGUMENTS
from ._real_files import forbid_writes, is_in_package
from ._surroundings import _GUARDED, _WRITING

# Every shell has some of these, and many libraries look at them. They are no program's settings.
_COMMON = re.compile(
    r"PATH|LOGNAME|LANG(UAGE)?|(COLOR)?TERM|COLUMNS|LINES|SHELL|PWD|TMPDIR|VIRTUAL_ENV"
    r"|(NO|FORCE)_COLOR|(LC_|XDG_|PYTHON|NOCTURNE_).*"
)
_PROGRAMS = ("subprocess.Popen", "os.system", "os.exec", "os.posix_spawn", "ctypes.dlopen")
_CHANGES = {"os.rmdir", "os.link", "os.symlink", "os.truncate", "os.chmod", "os.chown", "os.utime"}
_INSIDE_MAIN = "do that, or the import that does it, inside main"


class Refusal(Exception):
    """The reason why a node cannot start."""


def _by_name(assignments: list[str]) -> dict[str, str]:
    return dict(each.partition("=")[::2] for each in assignments)


class Settings(NamedTuple):
    variables: dict[str, str]
    arguments: list[str]

    @staticmethod
    def of(start: dict[str, Any]) -> Settings:
        return Settings(_by_name(start["environment"]), start.get("role", {}).get("args", [])[1:])

    def answer(self, name: str) -> object:
        return {ALL: self.variables, ARGUMENTS: self.arguments}.get(name, self.variables.get(name))


class FurtherRelay:
    """A process that has run the top levels with a node's settings."""

    def __init__(self, settings: Settings, shell: dict[str, str], hello: str) -> None:
        spec = sys.modules["__main__"].__spec__
        adapter = os.path.dirname(os.path.dirname(__file__))
        code = (
            f"__import__('sys').path.append({adapter!r}); "
            f"__import__({__name__!r}, fromlist=['run']).run({spec.name if spec else ''!r})"
        )
        flags = vars(subprocess)["_args_from_interpreter_flags"]()
        self.settings = settings
        self.process = subprocess.Popen(
            [sys.executable, *flags, "-c", code, *_readings.first_arguments],
            cwd=_readings.first_folder,
            env=shell,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
        )
        self.source = cast("IO[bytes]", self.process.stdout)
        self.sink = cast("IO[bytes]", self.process.stdin)
        self.write(json.dumps(settings))
        report = json.loads(self.source.readline() or '"an exit before main"')
        if isinstance(report, str):
            raise Refusal(report)
        self.places: dict[str, str] = report
        if self.source.readline().decode().rstrip("\n") != hello:
            raise Refusal("arguments of `serve` that depend on a variable or on a role's 'args'")

    def suits(self, settings: Settings) -> bool:
        return all(self.settings.answer(name) == settings.answer(name) for name in self.places)

    def write(self, line: str) -> None:
        with contextlib.suppress(BrokenPipeError):  # The next read finds the end.
            self.sink.write((line + "\n").encode("utf-8", "backslashreplace"))
            self.sink.flush()


class TopLevels:
    """Chooses the process that forks a node."""

    def __init__(self, hello: str) -> None:
        self.is_further = _end_rerun()
        self.hello = hello
        self.relays: list[FurtherRelay] = []
        self.is_known = not _readings.may_have_missed_some()
        # The top levels may have changed `os.environ`.
        with open("/proc/self/environ", "rb") as file:
            self.shell = _by_name(os.fsdecode(file.read()).split("\0")[:-1])

    def find_relay(self, start: dict[str, Any]) -> FurtherRelay | None:
        """Returns None for this process."""
        if self.is_further:
            return None
        settings = Settings.of(start)
        if self.is_known and all(self.agrees(name, settings) for name in _readings.readings):
            return None
        relay = next((each for each in self.relays if each.suits(settings)), None)
        if relay is None:
            self.relays.append(relay := FurtherRelay(settings, self.shell, self.hello))
        # The user may rely on it. But no scenario and no saved failure would record it.
        for name, place in relay.places.items():
            if name not in settings.variables and self.is_from_shell(name):
                raise Refusal(
                    f"your shell's variable {name}, which {place} reads; "
                    "set it under the 'environment' of each role, or remove it from the shell"
                )
        return relay

    def is_from_shell(self, name: str) -> bool:
        return name in self.shell and not _COMMON.fullmatch(name)

    def agrees(self, name: str, settings: Settings) -> bool:
        if name in (ALL, ARGUMENTS):
            return not settings.answer(name)
        if name in settings.variables:
            return _readings.readings[name][0] == settings.variables[name]
        return not self.is_from_shell(name)


class _Rerun:
    """The top levels of a further relay.

    They run on the real machine, and a stranger's scenario could name any file in a setting.
    So once they have read one, they can only load code.
    """

    current: _Rerun | None = None

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.is_guarded = False
        # The output would be in the log of only the first run.
        self.wire, self.errors = os.dup(1), os.dup(2)
        with open(os.devnull, "wb") as nothing:
            os.dup2(nothing.fileno(), 2)

    def take_settings(self) -> None:
        """They must reach neither the C library nor the real loader."""
        variables = self.settings.variables
        for name in os.environ.keys() - {"TZ"}:
            del os.environ[name]
        vars(os).update(putenv=lambda name, value: None, unsetenv=lambda name: None)
        os.environ.update(variables)
        USER_VARIABLES.update({name: variables[name] for name in USER_VARIABLES.keys() & variables})
        del _readings.first_arguments[0], sys.argv[0]
        sys.argv += self.settings.arguments
        _readings.listeners.append(self.note)
        sys.addaudithook(self.audit)

    def note(self, name: str) -> None:
        standard = {"HOME": DEFAULT["home"], "USER": DEFAULT["user"], "TZ": DEFAULT["zone"]}
        is_standard_answer = self.settings.answer(name) in (None, [], standard, standard.get(name))
        if not self.is_guarded and not is_standard_answer:
            self.is_guarded = sys.dont_write_bytecode = True
            forbid_writes()

    def audit(self, event: str, values: tuple[Any, ...]) -> None:
        if not self.is_guarded or event not in {*_GUARDED, *_CHANGES, *_PROGRAMS}:
            return
        subject = values[0]
        if event == "open" and (isinstance(subject, int) or subject == os.devnull):
            return
        if event in ("os.listdir", "os.scandir") or event == "open" and not values[2] & _WRITING:
            if not is_called_by_program(()):
                return
            if is_in_package(subject) or is_standard(os.path.realpath(str(subject))):
                return
        elif event == "ctypes.dlopen" and subject is None:
            return
        self.refuse(
            f"{event} of {subject!r} at a top level that has read a role's setting; {_INSIDE_MAIN}"
        )

    def refuse(self, reason: str) -> NoReturn:
        """Ends at once, so that the program cannot catch it."""
        self.report(reason)
        os._exit(1)

    def report(self, value: object) -> None:
        self.is_guarded = False
        with open(self.wire, "w") as wire:
            print(json.dumps(value), file=wire)


def run(module: str) -> NoReturn:
    """The start of a further relay. It takes the module of `python -m`, or an empty name."""
    with open(0, "rb", buffering=0, closefd=False) as source:
        rerun = _Rerun.current = _Rerun(Settings(*json.loads(source.readline())))
    rerun.take_settings()
    try:
        if module not in ("", "__main__"):
            runpy.run_module(module, run_name="__main__", alter_sys=True)
        else:
            sys.path[0] = os.path.dirname(os.path.realpath(sys.argv[0]))
            runpy.run_path(sys.argv[0], run_name="__main__")
        failure = "no call of `serve`"
    except BaseException as error:  # noqa: BLE001
        failure = traceback.format_exception_only(type(error), error)[0].strip()
    if _Rerun.current:
        rerun.refuse(f"a top level that fails with the node's variables and 'args': {failure}")
    sys.exit()


def _end_rerun() -> bool:
    """In a further relay, reports what the top levels have read. Returns whether this is one."""
    rerun, _Rerun.current = _Rerun.current, None
    if rerun is None:
        return False
    rerun.report({name: place for name, (_, place) in _readings.readings.items()})
    sys.stderr.flush()
    os.dup2(rerun.errors, 2)
    # Each node adds its own.
    for each in _readings.argument_lists():
        each[:] = _readings.first_arguments
    return True
