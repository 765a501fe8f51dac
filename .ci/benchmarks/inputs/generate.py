"""generate.py KIND SIZE: prints an input of the benchmark. It is the same each time."""

import json
import random
import sys
from collections.abc import Iterator
from typing import Any

draw = random.Random(1)


def events(size: int) -> Iterator[str]:
    """Events for stock.py. The number of articles grows with the number of events."""
    for index in range(size):
        kind = draw.choice(["deliver", "deliver", "ship"])
        payload = {"article": f"item-{draw.randrange(size)}", "count": draw.randint(1, 9)}
        event = {"client": f"depot{index % 5}", "session": "day", "type": kind, "payload": payload}
        yield json.dumps({"time": index / 80, **event})


def history(size: int) -> Iterator[str]:
    """A linearizable history of ten processes on 100 keys. An operation takes effect at its end."""
    store: dict[str, str] = {}
    pending: dict[int, dict[str, Any]] = {}
    begun = 0
    while begun < size or pending:
        process = draw.randrange(10)
        if operation := pending.pop(process, None):
            if operation["f"] == "put":
                store[operation["key"]] = operation["value"]
            yield edn(process, "ok", {**operation, "value": store.get(operation["key"], "")})
        elif begun < size:
            begun += 1
            function, value = draw.choice([("put", f"v{begun}"), ("get", None)])
            pending[process] = {"f": function, "key": str(draw.randrange(100)), "value": value}
            yield edn(process, "invoke", pending[process])


def edn(process: int, kind: str, operation: dict[str, Any]) -> str:
    value = "nil" if operation["value"] is None else json.dumps(operation["value"])
    head = f":process {process}, :type :{kind}, :f :{operation['f']}"
    return f'{{{head}, :key "{operation["key"]}", :value {value}}}'


def formula(size: int) -> Iterator[str]:
    """A conjunction of response properties."""
    yield " & ".join(f"G (asked{index} -> F served{index})" for index in range(size))


if __name__ == "__main__":
    generate = {"events": events, "history": history, "formula": formula}[sys.argv[1]]
    sys.stdout.writelines(line + "\n" for line in generate(int(sys.argv[2])))
