"""Whether some source can see the order of a set, which differs between real replicas."""

from __future__ import annotations

import ast
from collections.abc import Mapping
from pathlib import Path

_MAKERS = frozenset({"set", "frozenset"})
# With one argument and no key, these give one result for every order.
_BLIND_FUNCTIONS = _MAKERS | {"sorted", "len", "min", "max", "any", "all", "bool"}
_BLIND_METHODS = frozenset({"add", "discard", "remove", "issubset", "issuperset", "isdisjoint"})
_VIEWS = frozenset({"keys", "items"})
# These make no set that their caller could see. Any other library may.
_PLAIN_MODULES = frozenset(
    """__future__ abc base64 binascii bisect calendar collections copy dataclasses datetime decimal
    enum fractions functools hashlib heapq hmac itertools json logging math nocturne operator random
    re string struct sys textwrap time typing unicodedata zlib""".split()  # noqa: SIM905
)
# The result of these can be a set, or depend on the seed of the hashes.
_OPAQUE_FUNCTIONS = frozenset({"hash", "eval", "exec", "__import__"})


def can_see_order(paths: Mapping[str, str]) -> bool:
    """True unless each set that these modules can get is only tested, counted or sorted.

    `paths` has the file of each of the user's modules, by its name.
    """
    try:
        trees = [ast.parse(Path(path).read_bytes()) for path in paths.values()]
    except (OSError, SyntaxError, ValueError):
        return True
    known = _PLAIN_MODULES | {name.partition(".")[0] for name in paths}
    if any(_is_opaque(node, known) for tree in trees for node in ast.walk(tree)):
        return True
    pairs = [
        (child, parent)
        for tree in trees
        for parent in ast.walk(tree)
        for child in ast.iter_child_nodes(parent)
    ]
    variables: set[str | None] = set()
    while True:
        uses = [(child, parent) for child, parent in pairs if _is_set(child, variables)]
        assigned = {name for _, parent in uses for name in _assigned_names(parent)}
        if assigned <= variables:
            break
        variables |= assigned
    return any(_imports_late(tree) for tree in trees) or not all(
        _is_blind(child, parent) for child, parent in uses
    )


def _name(node: ast.AST) -> str | None:
    return getattr(node, "id", None) or getattr(node, "attr", None)


def _called(node: ast.AST) -> str | None:
    return _name(node.func) if isinstance(node, ast.Call) else None


def _is_opaque(node: ast.AST, known: frozenset[str]) -> bool:
    """Whether the node leads to code that is not looked at."""
    if isinstance(node, ast.Import):
        return any(each.name.partition(".")[0] not in known for each in node.names)
    if isinstance(node, ast.ImportFrom):
        return node.level == 0 and (node.module or "").partition(".")[0] not in known
    return isinstance(node, ast.Name) and node.id in _OPAQUE_FUNCTIONS


def _is_set(node: ast.AST, variables: set[str | None]) -> bool:
    if isinstance(node, ast.BinOp):
        sides = (node.left, node.right)
        return any(_is_set(side, variables) or _called(side) in _VIEWS for side in sides)
    if isinstance(node, (ast.Name, ast.Attribute)):
        return isinstance(node.ctx, ast.Load) and _name(node) in variables | _MAKERS
    if isinstance(node, ast.alias):
        return node.name in variables and node.asname is not None
    return isinstance(node, (ast.Set, ast.SetComp)) or _called(node) in _MAKERS


def _assigned_names(node: ast.AST) -> list[str]:
    """Empty unless the statement assigns only to variables."""
    targets = [node.target] if isinstance(node, ast.AnnAssign) else getattr(node, "targets", [])
    names = [target.id for target in targets if isinstance(target, ast.Name)]
    return names if len(names) == len(targets) else []


def _is_blind(use: ast.AST, parent: ast.AST) -> bool:
    """Whether the parent hides the order, or is itself a set whose uses are looked at."""
    if isinstance(parent, ast.Call):
        is_plain = len(parent.args) == 1 and not parent.keywords
        return use is parent.func or (is_plain and _called(parent) in _BLIND_FUNCTIONS)
    if isinstance(parent, ast.Attribute):
        return parent.attr in _BLIND_METHODS
    if isinstance(parent, ast.BinOp):
        return not isinstance(parent.op, ast.Mod)  # That one formats the set.
    is_annotation = isinstance(parent, ast.Subscript) and _name(use) in _MAKERS
    return is_annotation or isinstance(parent, ast.Compare) or bool(_assigned_names(parent))


def _imports_late(tree: ast.AST) -> bool:
    """A module that a call imports is not among the files."""
    return any(
        isinstance(node, (ast.Import, ast.ImportFrom))
        for function in ast.walk(tree)
        if isinstance(function, ast.FunctionDef)
        for node in ast.walk(function)
    )
