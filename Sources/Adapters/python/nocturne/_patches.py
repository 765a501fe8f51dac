"""What the sandbox has replaced, so that a library's ordinary tests get the originals back."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import Any

# Repeats each call of `sandbox` so far. Its module may be imported only once for many tests.
installers: dict[tuple[str, ...], Callable[[], None]] = {}
# The calls that are in force, and the actions that undo them.
installed: set[tuple[str, ...]] = set()
undo: list[Callable[[], object]] = []


def set_item(table: Any, key: Any, new: Any) -> None:
    """Replaces an item of a list or a dict. If the library replaces it again, that value stays."""
    old = table[key]

    def restore() -> None:
        with contextlib.suppress(LookupError):
            if table[key] is new:
                table[key] = old

    if new is not old:
        table[key] = new
        undo.append(restore)


def set_attribute(owner: Any, name: str, new: Any) -> None:
    """The same for an attribute."""

    def read() -> Any:
        return vars(owner).get(name) if isinstance(owner, type) else getattr(owner, name)

    def restore() -> None:
        if read() is new:
            setattr(owner, name, old)

    if new is not (old := read()):
        setattr(owner, name, new)
        undo.append(restore)


def remove_all() -> None:
    installed.clear()
    while undo:
        undo.pop()()


def install_all() -> None:
    for names, install in list(installers.items()):
        if names not in installed:
            install()
