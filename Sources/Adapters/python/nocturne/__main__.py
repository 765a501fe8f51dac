"""Repeats the steps of one replica in this process, so that a debugger stops in its handlers."""

import argparse
import os
import sys

from .testing import NoReplay, debug


def main() -> None:
    parser = argparse.ArgumentParser(
        prog="python3 -m nocturne",
        description=__doc__,
        epilog="All other options go to 'nocturne replay', such as --seed, --case and --set.",
        allow_abbrev=False,
    )
    parser.add_argument("node", help="the Python file that calls serve")
    parser.add_argument("scenario", help="a scenario's name or file")
    parser.add_argument("--replica", type=int, required=True, help="the replica's number")
    options, words = parser.parse_known_args()
    if not os.path.isfile(options.node):
        parser.error(f"there is no file {options.node}")
    if sys.flags.hash_randomization and "PYTHONHASHSEED" not in os.environ:
        print(
            "note: if the node loops over a set of strings, set PYTHONHASHSEED=0", file=sys.stderr
        )
    try:
        debug(options.node, options.scenario, *words, replica=options.replica)
    except NoReplay as error:
        parser.error(str(error))


if __name__ == "__main__":
    main()
