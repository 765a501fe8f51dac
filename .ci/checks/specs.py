#!/usr/bin/env python3
"""Runs TLC on the configurations in specs/, and compares each result with its `expect` line.

    .ci/checks/specs.py JAR                  all configurations
    .ci/checks/specs.py JAR Teleport …       those whose names have this prefix (with or without MC)
    .ci/checks/specs.py JAR --write …        replaces the `expect` lines with TLC's results
    .ci/checks/specs.py JAR --table …        also writes results/specs.csv; with names, prints its rows
    .ci/checks/specs.py JAR --nocturne PROGRAM …   also runs `PROGRAM spec check`, which must agree with TLC

In specs.csv, "depth or trace" is the depth of the state graph if all properties hold, and otherwise
the states of a shortest counterexample to a safety property. A violation has no counts of states,
because they depend on the order of the search. With SYMMETRY, they count equivalence classes.

JAR is tla2tools.jar. specs/README.md explains where to get it, and the format of `expect` lines.
TLC runs with one worker, so that its search is breadth-first and its traces are shortest.
"""

import argparse
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "results"))
import data_files

ROOT = pathlib.Path(__file__).resolve().parents[2]
SPECS = ROOT / "specs"
EXPECT = "\\* expect: "
CLAIMS = "\\* claims: "
# A module may instantiate the modules of other folders.
LIBRARY = os.pathsep.join(sorted({str(path.parent) for path in SPECS.rglob("*.tla")}))
JAVA = ["-XX:+UseSerialGC", "-Xmx3g", f"-DTLA-Library={LIBRARY}", "-cp"]
TLC = ["tlc2.TLC", "-workers", "1", "-fp", "0", "-seed", "1", "-lncheck", "final"]


def module_of(config):
    """The module that a configuration belongs to."""
    return config.name.split("_")[0].removesuffix(".cfg") + ".tla"


def line_of(config, prefix):
    """The rest of the first line that starts with the prefix."""
    for line in config.read_text().splitlines():
        if line.startswith(prefix):
            return line[len(prefix) :].strip()
    return ""


def temporal_property(config):
    """The configuration's only temporal property. TLC does not name the violated one."""
    names = re.search(r"^PROPERT(?:Y|IES)\s+(.*(?:\n\s+.*)*)", config.read_text(), re.M)
    names = names.group(1).split() if names else []
    return names[0] if len(names) == 1 else "?"


def measure(jar, config):
    """Runs TLC. Returns the result as an `expect` line, the table cells, and the seconds taken."""
    with tempfile.TemporaryDirectory() as scratch:
        # TLC 2.15 has no CHECK_DEADLOCK keyword, so pass -deadlock instead.
        text = config.read_text()
        stripped = text.replace("CHECK_DEADLOCK FALSE", "")
        plain = pathlib.Path(scratch) / config.name
        plain.write_text(stripped)
        option = ["-deadlock"] if stripped != text else []
        command = [
            "java",
            *JAVA,
            str(jar.resolve()),
            *TLC,
            *option,
            "-metadir",
            scratch,
            "-config",
            str(plain),
            module_of(config),
        ]
        start = time.monotonic()
        run = subprocess.run(command, cwd=config.parent, capture_output=True, text=True)
        seconds = time.monotonic() - start
    for leftover in config.parent.glob("*_TTrace_*"):
        leftover.unlink()
    out = run.stdout
    counts = re.search(
        r"^(\d+) states generated, (\d+) distinct states found, (\d+) states left", out, re.M
    )
    depth = re.search(r"^The depth of the complete state graph search is (\d+)", out, re.M)
    states = len(re.findall(r"^State \d+: ", out, re.M))
    safety = re.search(
        r"^Error: (?:Invariant|Action property) (\w+) (?:of module \w+ )?is violated", out, re.M
    )
    constant = re.search(r"^Error: The invariant of (\w+) is equal to FALSE", out, re.M)
    if "Model checking completed. No error has been found." in out and depth:
        text = f"distinct={counts[2]} generated={counts[1]} depth={depth[1]} verdict=holds"
    elif safety:
        text = f"verdict=violated violated={safety[1]} traceStates={max(states, 1)}"
    elif constant:
        text = f"verdict=violated violated={constant[1]}"
    elif "Error: Temporal properties were violated." in out:
        text = f"verdict=violated violated={temporal_property(config)}"
    elif "Error: Deadlock reached." in out:
        text = f"verdict=deadlock traceStates={states}"
    elif "TLC cannot handle the temporal formula" in out:
        text = "verdict=refused"
    else:
        text = "verdict=error"
        sys.stderr.write(out[out.find("Error:") :][:3000] + run.stderr)
    if text.endswith("holds"):
        figures = (counts[2], counts[1], depth[1])
    else:
        figures = ("", "", str(max(states, 1)) if "traceStates" in text else "")
    return text, figures, seconds


def measure_natively(program, config):
    """Runs `spec check`. Returns the fields of an `expect` line, and the CPU seconds taken."""
    run = subprocess.run(
        [program, "spec", "check", config, "--no-expect", "--json"], capture_output=True, text=True
    )
    answer = json.loads(run.stdout or "{}")
    if answer.get("kind") == "unsupported":
        answer["verdict"] = "refused"
    return answer, answer.get("cpuUs", 0) / 1e6


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("jar", type=pathlib.Path)
    parser.add_argument("names", nargs="*")
    parser.add_argument("--write", action="store_true")
    parser.add_argument("--table", action="store_true")
    parser.add_argument("--nocturne")
    options = parser.parse_intermixed_args()
    if shutil.which("java") is None or not options.jar.is_file():
        missing = "java" if options.jar.is_file() else options.jar
        print(f"error: cannot run TLC: {missing} was not found", file=sys.stderr)
        return 1
    prefixes = tuple(name if name.startswith("MC") else "MC" + name for name in options.names) or (
        "MC",
    )
    configs = [path for path in sorted(SPECS.rglob("MC*.cfg")) if path.name.startswith(prefixes)]
    differences, rows, origin = 0, [], data_files.origin()
    for config in configs:
        expected = line_of(config, EXPECT)
        text, figures, seconds = measure(options.jar, config)
        if options.write and text != "verdict=error":
            lines = config.read_text().splitlines()
            lines = [EXPECT + text] + [line for line in lines if not line.startswith(EXPECT)]
            config.write_text("\n".join(lines) + "\n")
            expected = text
        same = text == expected
        differences += not same
        print(
            f"{'same  ' if same else 'DIFFER'} {seconds:6.1f} s  {config.name}: {text}"
            + ("" if same else f"\n       expected: {expected or 'nothing'}"),
            flush=True,
        )
        if options.nocturne:
            answer, cpu = measure_natively(options.nocturne, config)
            keys = [field.split("=")[0] for field in text.split()]
            native = " ".join(f"{key}={answer.get(key)}" for key in keys)
            differences += native != text
            print(
                f"{'same  ' if native == text else 'DIFFER'} {cpu:6.1f} s    nocturne"
                + ("" if native == text else f": {native}"),
                flush=True,
            )
        fields = dict(field.split("=") for field in text.split())
        rows.append(
            {
                "configuration": config.relative_to(ROOT),
                "claims": line_of(config, CLAIMS),
                "verdict": fields["verdict"],
                "violated": fields.get("violated", ""),
                **dict(zip(["distinct states", "generated states", "depth or trace"], figures)),
                "TLC s": f"{seconds:.1f}",
                **origin,
            }
        )
    if options.table:
        data_files.write("specs", rows, is_complete=not options.names)
    print(f"{len(configs)} configurations, {differences} differences")
    return 1 if differences or not configs else 0


if __name__ == "__main__":
    sys.exit(main())
