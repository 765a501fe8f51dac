"""Write a node in Python, and test it with `nocturne --node 'python3 my_node.py'`.

Subclass `Node`, mark its handlers with `@message` and `@timer`, and call `serve`.
Or give `serve` an `async def main(node)`, which can use asyncio; see `Program`.
The guide is PythonNodes.md; `nocturne help` prints the folder of the installed guides.
"""

from __future__ import annotations

from collections.abc import Iterable
from types import ModuleType

from ._context import MILLISECOND, SECOND, Context
from ._declarations import Cost, FromScenario, Mutant, Property, Spec, Tuning
from ._program import OperatorRequest, Program, Received, Request, address
from ._quorums import Certificate, Tally, verify_certificate
from ._serve import serve
from ._system import Fact, Message, Model, Node, Parameter, message, operator, timer

__all__ = [
    "MILLISECOND",
    "SECOND",
    "Certificate",
    "Context",
    "Cost",
    "Fact",
    "FromScenario",
    "Message",
    "Model",
    "Mutant",
    "Node",
    "OperatorRequest",
    "Parameter",
    "Program",
    "Property",
    "Received",
    "Request",
    "Spec",
    "Tally",
    "Tuning",
    "address",
    "message",
    "operator",
    "sandbox",
    "serve",
    "timer",
    "verify_certificate",
]


def sandbox(*packages: str | ModuleType, trusted: Iterable[str] = ()) -> None:
    """Imports these packages, with the files, the clock and the random numbers of the running node.

    Call it with their names, before anything else imports them. Their top levels then see the time
    at which a run starts, and not the real time.

    It changes `open`, `io`, `os`, `shutil`, `mmap`, `time` and `random` in all modules of the
    packages. Files need `serve(files=True)`. The clock advances with each reading, and `sleep`
    makes the step longer. Other functions of those modules panic. So do a thread, any other way
    to a real file, and a draw from a generator that the sandbox could not replace.

    The sandbox cannot see into compiled code. So it raises `NotImplementedError` if the packages
    have or import any, unless its package is named in `trusted`.
    """
    from ._sandbox import install  # Most children never need it.

    names = [each if isinstance(each, str) else each.__name__ for each in packages]
    install(names, [trusted] if isinstance(trusted, str) else list(trusted))
