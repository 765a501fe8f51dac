"""Draws system calls from the kernel's table, `calls.txt`. Linux fixes all that it prints.

A case is a call's arguments, a function that gets its name, or a list of cases. A row without one
is an error. With two wrong arguments, Linux may give either error, so the cases avoid that.
"""

import os
import sys

import file_cases
import process_cases
from raw_calls import NUMBERS, draw, perform

CASES = {
    name: case
    for names, case in (file_cases.CASES | process_cases.CASES).items()
    for name in names.split()
}
assert CASES.keys() == NUMBERS.keys(), CASES.keys() ^ NUMBERS.keys()
# The results of these depend on what came before, so they are drawn more often.
STATEFUL = [name for names in file_cases.CASES for name in names.split() if name != "sync"]


def run(seed):
    draw.seed(seed)
    os.mkdir(f"seed{seed}", 0o755)
    if os.getuid() == 0:
        os.chown(f"seed{seed}", 1000, 1000)
    os.chdir(f"seed{seed}")
    if os.getuid() == 0:
        os.setgroups([])
        os.setgid(1000)
        os.setuid(1000)
    process_cases.set_up()
    file_cases.set_up()
    # Any ten seeds in a row try each row.
    names = list(NUMBERS)[seed % 10 :: 10] + draw.choices(STATEFUL, k=60)
    draw.shuffle(names)
    for name in names:
        file_cases.never_block()
        case = draw.choice(CASES[name]) if isinstance(CASES[name], list) else CASES[name]
        result = case(name) if callable(case) else perform(name, *case)
        os.write(1, f"result: {seed} {name} {result}\n".encode())


for each in range(int(sys.argv[1])):
    if (child := os.fork()) == 0:
        run(each)
        os._exit(0)
    assert os.waitpid(child, 0)[1] == 0
