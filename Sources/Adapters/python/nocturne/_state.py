"""Derives the description of a node's state.

`check` merges nodes with equal descriptions. So values that can behave differently must get
different descriptions, and a value that we cannot see into is an error.

None, booleans, integers, strings, lists, and dicts with string keys are written as in JSON. All
else is an object with a key that begins with `$`. Dicts keep their order, as a loop can see it.
"""

from __future__ import annotations

import json
import math
import os
import random
import re
import sys
import types
from collections import OrderedDict, defaultdict, deque
from collections.abc import Callable, Iterable
from enum import Enum
from functools import partial
from hashlib import blake2b
from typing import Any

from ._context import Context

# The path from the node to a value: () or (parent, format, key). It becomes text only when needed.
Path = tuple[Any, ...]
Rule = Callable[[Any, Path], Any]

_encode = json.JSONEncoder(separators=(",", ":"), ensure_ascii=False, check_circular=False).encode
# Nocturne sets the variable, unless the user has set it.
_HASH_SEED_IS_FIXED = os.getenv("PYTHONHASHSEED", "").isdigit() and not sys.flags.ignore_environment
_HASHED_BY_ADDRESS = (types.MethodType, types.BuiltinFunctionType)
_HEAP_TYPE = 1 << 9
_NATIVE_METHODS = (types.WrapperDescriptorType, types.MethodDescriptorType)
_IMMUTABLE = (int, float, complex, str, bytes, tuple, frozenset, range, type(None))
# Built-in types whose `repr` shows all that they hold. By name, to avoid importing them.
_SHOWN_BY_REPR = {
    "builtins.complex",
    "builtins.ellipsis",
    "builtins.range",
    "datetime.date",
    "datetime.datetime",
    "datetime.timedelta",
    "decimal.Decimal",
    "itertools.count",
}


class CannotDescribe(Exception):
    # The description without the parts that cannot be described. Only a trace may use it.
    partial: str | None = None

    def __init__(self, path: Path, reason: str) -> None:
        super().__init__(
            f"cannot describe {_shown(path)} for 'check': {reason}. Keep plain data there, or give "
            "the class that holds it a method __describe__ that returns all that matters."
        )


class Describer:
    """Describes nodes. It learns one rule for each class that it meets."""

    def __init__(self, node: type) -> None:
        self.node = node
        self.rules: dict[type, Rule] = {
            Context: lambda value, path: {"$context": True},
            tuple: lambda value, path: {"$tuple": self.items(value, path)},
            frozenset: lambda value, path: {"$frozenset": self.members(value, path)},
            bytes: lambda value, path: {"$bytes": value.hex()},
            float: lambda value, path: {"$float": repr(value)},
            int: lambda value, path: {"$int": (str if abs(value) < 10**99 else hex)(value)},
            list: self.with_identity(self.items),
            dict: self.with_identity(self.entries),
            set: self.with_identity(lambda value, path: {"$set": self.members(value, path)}),
            re.Pattern: lambda value, path: {"$pattern": [repr(value.pattern), value.flags]},
            types.ModuleType: lambda value, path: {"$module": value.__name__},
            types.FunctionType: self.with_identity(self.function),
            types.CellType: self.with_identity(self.cell),
            types.CodeType: self.code,
            types.MethodType: self.method,
            types.BuiltinFunctionType: self.method,
            types.MethodDescriptorType: lambda value, path: {"$method": value.__qualname__},
        }
        # The contents of the built-in types that a class can extend. The methods are the base's,
        # because a subclass may override them to show less.
        self.contents: dict[type, Rule | None] = {
            object: None,
            types.SimpleNamespace: None,
            int: lambda value, path: self.value(int.__int__(value), path),
            float: lambda value, path: float.__repr__(value),
            str: lambda value, path: str.__str__(value),
            bytes: lambda value, path: bytes.hex(value),
            bytearray: lambda value, path: bytearray.hex(value),
            tuple: self.tuple_fields,
            list: lambda value, path: self.items(list.__iter__(value), path),
            set: lambda value, path: self.members(set.__iter__(value), path),
            frozenset: lambda value, path: self.members(frozenset.__iter__(value), path),
            dict: self.entries,
            OrderedDict: lambda value, path: self.pairs(OrderedDict.items(value), path),
            defaultdict: lambda value, path: self.named(
                path, default=value.default_factory, entries=dict(dict.items(value))
            ),
            deque: lambda value, path: self.named(
                path, maxlen=value.maxlen, items=list(deque.__iter__(value))
            ),
            partial: lambda value, path: self.named(
                path, func=value.func, args=value.args, keywords=value.keywords
            ),
            random.Random.__mro__[1]: lambda value, path: _digest(random.Random.getstate(value)),
        }
        self.classes: dict[str, type] = {}
        self.globals: dict[int, tuple[str, object]] = {}
        # Holds the objects too: otherwise a temporary object could pass its id on.
        self.seen: dict[int, tuple[Path, object]] = {}
        self.error: CannotDescribe | None = None

    def text(self, node: object, ctx: Context | None = None) -> str:
        """The description as JSON. Raises CannotDescribe."""
        self.globals = self.globals or _global_names()
        try:
            description = self.value(node, ())
            if type(node) is self.node:
                description.pop("$type", None)
            for name, part in ctx._hidden_state() if ctx else ():
                description[name] = self.value(part, ((), ".{}", name))
            text = _encode(description)
            if self.error:
                self.error.partial = text
                raise self.error
            return text
        except RecursionError:
            raise CannotDescribe((), "it is nested too deeply") from None
        finally:
            self.seen.clear()
            self.error = None

    def value(self, value: Any, path: Path) -> Any:
        kind = type(value)
        if kind is int and -(2**53) < value < 2**53 or kind is str or kind is bool or value is None:
            return value
        try:
            rule = self.rules.get(kind)
            if rule is None:
                rule = self.rules[kind] = self.rule(kind, path)
            return rule(value, path)
        except CannotDescribe as error:
            self.error = self.error or error
            return {"$class": kind.__name__}

    def with_identity(self, rule: Rule) -> Rule:
        """One mutable object in two places differs from two equal objects. This ends cycles too."""

        def describe(value: Any, path: Path) -> Any:
            key = id(value)
            if key in self.seen:
                return {"$same": _shown(self.seen[key][0])}
            self.seen[key] = path, value
            # Code can distinguish equal globals with `is`.
            if key in self.globals and path:
                return {"$global": self.globals[key][0], "$value": rule(value, path)}
            return rule(value, path)

        return describe

    def items(self, values: Iterable[Any], path: Path) -> list[Any]:
        return [self.value(value, (path, "[{}]", index)) for index, value in enumerate(values)]

    def named(self, path: Path, **values: Any) -> dict[str, Any]:
        return {name: self.value(value, (path, "<{}>", name)) for name, value in values.items()}

    def entries(self, value: dict[Any, Any], path: Path) -> Any:
        items = dict.items(value)
        if all(type(key) is str and key[:1] != "$" for key, _ in items):
            return {key: self.value(each, (path, "[{!r}]", key)) for key, each in items}
        return {"$dict": self.pairs(items, path)}

    def pairs(self, items: Iterable[tuple[Any, Any]], path: Path) -> list[Any]:
        return [
            [self.value(key, (path, "<key {}>", at)), self.value(each, (path, "<value {}>", at))]
            for at, (key, each) in enumerate(items)
        ]

    def tuple_fields(self, value: Any, path: Path) -> Any:
        items, names = self.items(tuple.__iter__(value), path), getattr(value, "_fields", ())
        return dict(zip(names, items)) if len(set(names)) == len(items) else items

    def members(self, members: Iterable[Any], path: Path) -> list[Any]:
        """Equal sets can have different orders: {0, 8} and {8, 0}. A loop can see that.

        So the order stays if it is the same in every process. Otherwise the members are sorted:
        a node that depends on such an order is nondeterministic anyway.
        """
        values = list(members)
        # A search describes a node after each step, and most sets hold the numbers of nodes.
        for value in values:
            if type(value) is not int or not 0 <= value < 2**53:
                break
        else:
            return values
        if all(map(_has_stable_hash, values)):
            return self.items(values, path)
        by_text, known = {}, len(self.seen)
        for value in values:
            by_text[_encode(self.value(value, (path, "<{}>", "member")))] = value
            while len(self.seen) > known:
                self.seen.popitem()
        if len(by_text) < len(values):
            raise CannotDescribe(path, "two members of the set differ only in their addresses")
        return self.items((by_text[text] for text in sorted(by_text)), path)

    def function(self, value: types.FunctionType, path: Path) -> Any:
        parts = dict(zip(value.__code__.co_freevars, value.__closure__ or ()))
        description = {"$function": _name(value), "$code": self.code(value.__code__, path)}
        for name, cell in parts.items():
            description[name] = self.value(cell, (path, "<variable {}>", name))
        for name in ("__defaults__", "__kwdefaults__", "__dict__"):
            if getattr(value, name):
                description["$" + name] = self.value(getattr(value, name), (path, ".{}", name))
        return description

    def code(self, code: types.CodeType, path: Path) -> Any:
        # The name and the line are not enough: two lambdas can share both.
        constants = self.items(code.co_consts, path)
        parts = code.co_code, code.co_names, code.co_varnames, code.co_argcount, constants
        return {"$line": code.co_firstlineno, "$digest": _digest(parts)}

    def cell(self, cell: Any, path: Path) -> Any:
        try:
            contents = cell.cell_contents
        except ValueError:
            return {"$unset": True}
        return self.value(contents, (path, "<{}>", "value"))

    def method(self, value: Any, path: Path) -> Any:
        function = getattr(value, "__func__", value.__qualname__)
        return {"$method": self.named(path, function=function, of=value.__self__)}

    def class_name(self, kind: type, path: Path) -> str:
        name = _name(kind)
        if self.classes.setdefault(name, kind) is not kind:
            raise CannotDescribe(path, f"two different classes have the name {name}")
        return name

    def rule(self, kind: type, path: Path) -> Rule:
        name = self.class_name(kind, path)
        if issubclass(kind, type):
            return lambda value, path: {"$class": self.class_name(value, path)}
        if hasattr(kind, "__describe__"):
            return self.with_identity(
                lambda value, path: {
                    "$type": name,
                    "$value": self.value(value.__describe__(), (path, ".{}()", "__describe__")),
                }
            )
        if issubclass(kind, Enum):
            # A combination of flags may have no name.
            return lambda value, path: {
                "$enum": f"{name}.{value.name if value.name in kind.__members__ else value.value}"
            }
        if f"{kind.__module__}.{kind.__name__}" in _SHOWN_BY_REPR:
            return lambda value, path: {"$type": name, "$value": repr(value)}
        if name in ("logging.Logger", "logging.RootLogger"):
            return lambda value, path: {"$logger": value.name}
        return self.object_rule(kind, name, path)

    def object_rule(self, kind: type, name: str, path: Path) -> Rule:
        native = next(base for base in kind.__mro__ if _is_native(base))
        if any(_is_native(base) and base not in self.contents for base in kind.__mro__):
            raise CannotDescribe(path, f"Python does not show what is inside a {name}")
        contents = self.contents[native]
        slots = [
            (slot_name, slot)
            for base in kind.__mro__
            if not _is_native(base)
            for slot_name, slot in vars(base).items()
            if isinstance(slot, types.MemberDescriptorType)
        ]
        if len(dict(slots)) < len(slots):
            raise CannotDescribe(path, f"{name} has two slots with one name")

        def describe(value: Any, path: Path) -> Any:
            if kind is object and id(value) not in self.globals:
                raise CannotDescribe(path, "an object() has no name, unless it is a global")
            description = {"$type": name}
            if contents:
                description["$value"] = contents(value, path)
            for field, each in _fields(value, slots):
                if type(field) is not str or not field.isidentifier() or field in description:
                    error = CannotDescribe(path, f"{field!r} is not the name of one attribute")
                    self.error, field = self.error or error, repr(field)
                is_plain = each is None or type(each) is bool
                description[field] = each if is_plain else self.value(each, (path, ".{}", field))
            return description

        options = vars(kind).get("__dataclass_params__")
        is_frozen = options and options.frozen and options.eq
        if is_frozen or issubclass(kind, _IMMUTABLE) and not kind.__dictoffset__ and not slots:
            return describe
        return self.with_identity(describe)


def _fields(value: Any, slots: list[tuple[str, Any]]) -> list[tuple[str, Any]]:
    fields = []
    for name, slot in slots:
        try:
            fields.append((name, slot.__get__(value)))
        except AttributeError:
            pass  # The slot is not set, and its absence says so.
    if type(value).__dictoffset__:
        fields += object.__getattribute__(value, "__dict__").items()
    return fields


def _is_native(kind: type) -> bool:
    """Whether the class is written in C, so that it can hold more than its attributes."""
    members = vars(kind)
    if kind.__module__ == "typing" and kind.__basicsize__ == object.__basicsize__:
        return False  # Generic
    if not kind.__flags__ & _HEAP_TYPE or not ("__slots__" in members or kind.__dictoffset__):
        return True
    return any(
        isinstance(each, _NATIVE_METHODS) and each.__objclass__ is kind for each in members.values()
    )


def _has_stable_hash(value: Any) -> bool:
    """Whether the hash is the same in every process. If unsure, True: it merges less."""
    method: object = type(value).__hash__
    if method is int.__hash__:
        return True
    if value is None:
        return sys.version_info >= (3, 12)
    if method is object.__hash__ or isinstance(value, _HASHED_BY_ADDRESS):
        return False
    if method is float.__hash__:
        return not math.isnan(value)
    if method is tuple.__hash__ or method is frozenset.__hash__:
        return all(map(_has_stable_hash, value))
    if hasattr(value, "__dataclass_fields__"):
        import dataclasses  # Slow to import, but the user has done it already.

        fields = [field for field in dataclasses.fields(value) if field.compare]
        return all(_has_stable_hash(getattr(value, field.name)) for field in fields)
    return _HASH_SEED_IS_FIXED


def _global_names() -> dict[int, tuple[str, object]]:
    """The names of the objects that modules and their classes hold, by id."""
    names: dict[int, tuple[str, object]] = {}
    for module_name, module in sorted(sys.modules.items()):
        prefix = "" if module_name == "__main__" else module_name + "."
        for name, value in list(getattr(module, "__dict__", {}).items()):
            if type(value) is not types.FunctionType:
                names.setdefault(id(value), (prefix + name, value))
            if issubclass(type(value), type) and vars(value).get("__module__") == module_name:
                for inner, member in vars(value).items():
                    if type(member) is not types.FunctionType:
                        names.setdefault(id(member), (f"{prefix}{name}.{inner}", member))
    return names


def _name(value: Any) -> str:
    if value.__module__ in ("__main__", "builtins"):
        return str(value.__qualname__)
    return f"{value.__module__}.{value.__qualname__}"


def _digest(value: object) -> str:
    return blake2b(ascii(value).encode(), digest_size=16).hexdigest()


def _shown(path: Path) -> str:
    return _shown(path[0]) + path[1].format(path[2]) if path else "self"
