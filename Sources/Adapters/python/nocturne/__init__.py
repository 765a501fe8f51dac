"""Write a node in Python, and test it with `nocturne --node 'python3 my_node.py'`.

Subclass `Node`, mark its handlers with `@message` and `@timer`, and call `serve`.
The guide is Sources/Guides/AnyLanguage.md in Nocturne's sources.
"""

from ._context import MILLISECOND, SECOND, Context
from ._server import serve
from ._system import Fact, Message, Model, Node, Parameter, message, timer

__all__ = [
    "MILLISECOND",
    "SECOND",
    "Context",
    "Fact",
    "Message",
    "Model",
    "Node",
    "Parameter",
    "message",
    "serve",
    "timer",
]
