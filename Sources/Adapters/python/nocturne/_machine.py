"""The machine that a node runs on. Nocturne describes it in each `start`."""

from __future__ import annotations

import os
import time
from typing import Any

# The current folder of each node.
HOME = "/node"
# The machine of code that has no `start`: the top level of a module, and `nocturne.testing`.
DEFAULT: dict[str, Any] = {
    "date": 1_893_456_000,
    "zone": "UTC",
    "user": "node",
    "uid": 1_000,
    "home": HOME,
    "cores": 1,
    "memory": 8 << 30,
    "pid": 1_000,
    "host": "localhost",
}
USER_VARIABLES: dict[str, str | None] = {"HOME": HOME, "USER": "node", "LOGNAME": "node"}


def set_variables(values: dict[str, str | None]) -> dict[str, str | None]:
    """Changes the real environment, and returns the old values. None removes a variable."""
    old = {name: os.environ.pop(name, None) for name in values}
    os.environ.update({name: value for name, value in values.items() if value is not None})
    if "TZ" in values:
        time.tzset()
    return old
