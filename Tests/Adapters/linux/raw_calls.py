"""Makes system calls by their numbers, with arguments that a seed draws.

An argument is a number, bytes that become a string in C, a `Struct`, a function that gives an
argument, or a list of arguments from which one is drawn.
"""

import ctypes
import errno
import random
import struct
from pathlib import Path

ROWS = [line.split() for line in Path(__file__).with_name("calls.txt").read_text().splitlines()]
NUMBERS = {name: int(number) for number, name in ROWS}

draw = random.Random()
syscall = ctypes.CDLL(None, use_errno=True).syscall
syscall.restype = ctypes.c_long
# The kernel may keep an address, so no buffer is freed.
buffers = []


class Struct:
    """`shown` is a format or a function, for the part that is equal on every Linux."""

    def __init__(self, form, *fields, shown=None):
        self.form, self.fields, self.shown = form, fields, shown

    def show(self, data):
        return self.shown(data) if callable(self.shown) else struct.unpack_from(self.shown, data)


def out(form):
    return Struct(f"{struct.calcsize(form)}x", shown=form)


def place(data):
    buffers.append(ctypes.create_string_buffer(data))
    return ctypes.addressof(buffers[-1])


def build(argument, drawn, outputs):
    """Returns the number for a register."""
    if isinstance(argument, list):
        chosen = draw.choice(argument)
        drawn.append(argument.index(chosen))
        return build(chosen, drawn, outputs)
    if callable(argument):
        return build(argument(), drawn, outputs)
    if isinstance(argument, bytes):
        return place(argument)
    if not isinstance(argument, Struct):
        return argument
    fields = [
        each if isinstance(each, bytearray) else build(each, drawn, outputs)
        for each in argument.fields
    ]
    address = place(struct.pack(argument.form, *fields))
    if argument.shown:
        outputs.append((argument, buffers[-1]))
    return address


def perform(name, *arguments):
    """Returns the result or the error, the outputs, and the position of each drawn argument."""
    drawn, outputs = [], []
    values = [build(each, drawn, outputs) for each in arguments] + [0] * 6
    result = syscall(*map(ctypes.c_long, [NUMBERS[name], *values[:6]]))
    if result == -1:
        return errno.errorcode[ctypes.get_errno()], [], drawn
    return result, [each.show(buffer.raw) for each, buffer in outputs], drawn


def call(name, *arguments):
    return perform(name, *arguments)[0]


def viewed(view, *arguments):
    """A case whose result differs between machines. `view` gives what does not."""

    def case(name):
        result, *rest = perform(name, *arguments)
        return result if isinstance(result, str) else view(result), *rest

    return case


def succeeds(*arguments):
    return viewed(lambda _: "ok", *arguments)
