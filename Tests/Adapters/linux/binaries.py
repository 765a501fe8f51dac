"""The base of the tests of `--binary`."""

import json
import platform
import re
import subprocess
import unittest

from test_end_to_end import PROGRAM, ProgramTest

HEADERS = """arpa/inet cpuid dirent errno fcntl immintrin pthread signal stdio stdlib string time
sys/auxv sys/mman sys/random sys/socket sys/stat sys/syscall sys/time sys/uio sys/wait unistd"""
PYTHON = "/usr/bin/python3"


@unittest.skipUnless(
    platform.platform().startswith("Linux") and platform.machine() == "x86_64", "x86-64"
)
class BinaryTest(ProgramTest):
    def compile(self, body, *options, before="", name="server"):
        """Builds a program in C with this `main`, which waits for ever at its end."""
        source = "#define _GNU_SOURCE\n" + re.sub(r"(\S+)\s*", r"#include <\1.h>\n", HEADERS)
        source += f"{before}\nint main(int count, char **words) {{\n{body}\nfor (;;) pause();\n}}\n"
        (self.folder / f"{name}.c").write_text(source)
        command = ["cc", "-g", "-w", f"{name}.c", "-o", name, "-pthread", *options]
        subprocess.run(command, cwd=self.folder, check=True)

    def scenario(self, role=None, **fields):
        whole = {"name": "t", "system": "server", "duration": "1 s", "roles": {"s": role or {}}}
        (self.folder / "s.yaml").write_text(json.dumps({**whole, **fields}))

    def nocturne(self, code, command, *words, binary="./server", file="s.yaml", **options):
        return self.printed(code, PROGRAM, command, file, f"--binary=s={binary}", *words, **options)

    def answer(self, *words, **options):
        return " ".join(self.nocturne(*words, **options).split())

    def log(self, *words, code=0, **options):
        """The lines that the programs have logged in a replay."""
        text = self.nocturne(code, "replay", "--trace=log", *words, **options)
        return re.findall(r"(?m)^ *#\d+ .* ms  replica \d+′? +(.*)", text)
