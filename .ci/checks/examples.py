#!/usr/bin/env python3
"""Compares `nocturne spec check` with the results that tlaplus/Examples records in its manifests.

    .ci/checks/examples.py NOCTURNE EXAMPLES [--library DIR]… [--seconds N] [NAME…]

EXAMPLES is a checkout of that repository; nothing is fetched. Many models need the folders of
CommunityModules and of the TLAPS library. NAME selects the models whose path contains it.

Each exhaustive model whose recorded run took at most N seconds (default: 60) is checked, and is:

    same      the verdict, and the counts that the manifest has, are equal
    refused   Nocturne names something that it does not support, or lacks a module
    limit     Nocturne did not finish in N seconds, or in its memory
    WRONG     anything else: another verdict or count, an evaluation error, a crash

The exit code is 1 if a model is wrong, or if fewer than 85 % are the same.
"""

import argparse
import collections
import json
import pathlib
import subprocess
import sys

RESULTS = {
    None: "success",
    "invariant": "safety failure",
    "deadlock": "deadlock failure",
    "temporal": "liveness failure",
    "assume": "assumption failure",
    "assert": "assertion failure",
    "action": "safety failure",
}


def models(examples, seconds):
    """Each exhaustive model that is quick enough, with its module."""
    for manifest in sorted(examples.glob("specifications/*/manifest.json")):
        for module in json.loads(manifest.read_text())["modules"]:
            for model in module["models"]:
                if model["mode"] != "exhaustive search" or model["result"] == "unknown":
                    continue
                parts = model["runtime"].split(":")
                if (
                    len(parts) == 3
                    and int(parts[0]) * 3600 + int(parts[1]) * 60 + int(parts[2]) <= seconds
                ):
                    yield module["path"], model


def compare(answer, model):
    """Returns the class of a result, and its details."""
    errors = [item for item in answer["findings"] if item["severity"] == "error"]
    message = errors[0]["message"] if errors else ""
    if errors and all(item["code"] in ("tla-unsupported", "tla-module") for item in errors):
        return "refused", message
    if answer["exit"] == 2 or any(item["code"] == "tla-too-large" for item in errors):
        return "limit", answer.get("limit") or message
    result = RESULTS.get(answer.get("kind", "error"), "error")
    # TLC's exit code for a violated action property is that of a liveness failure.
    if result != model["result"] and (answer.get("kind"), model["result"]) != (
        "action",
        "liveness failure",
    ):
        return "WRONG", f"{result}, expected {model['result']}: {message}"
    if result != "success":
        return "same", f"{result} of {answer['violated']}"
    found = f"distinct={answer['distinct']} generated={answer['generated']} depth={answer['depth']}"
    if "distinctStates" not in model:
        return "same", found + " (no counts recorded)"
    # The manifests come from runs with several workers, which can make the depth too large.
    counts = (model["distinctStates"], model["totalStates"])
    if (answer["distinct"], answer["generated"]) != counts or answer["depth"] > model["stateDepth"]:
        return "WRONG", f"{found}, expected {counts[0]}, {counts[1]}, {model['stateDepth']}"
    return "same", found + (
        "" if answer["depth"] == model["stateDepth"] else f" (recorded: {model['stateDepth']})"
    )


def check(options, module, model):
    command = [
        options.nocturne,
        "spec",
        "check",
        options.examples / module,
        "--config",
        options.examples / model["path"],
        "--no-expect",
        "--json",
        "--workers",
        "1",
        "--time",
        f"{options.seconds} s",
    ]
    for folder in options.library:
        command += ["--library", folder]
    try:
        run = subprocess.run(
            command, capture_output=True, text=True, timeout=2 * options.seconds + 10
        )
    except subprocess.TimeoutExpired:
        return "limit", "killed: it ignored --time", 0
    if not run.stdout:
        return "WRONG", f"exit code {run.returncode}: {run.stderr[:200]}", 0
    answer = json.loads(run.stdout)
    return *compare(answer, model), answer.get("cpuUs", 0) / 1e6


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("nocturne")
    parser.add_argument("examples", type=pathlib.Path)
    parser.add_argument("names", nargs="*")
    parser.add_argument("--library", action="append", default=[])
    parser.add_argument("--seconds", type=int, default=60)
    options = parser.parse_intermixed_args()
    totals = collections.Counter()
    for module, model in models(options.examples, options.seconds):
        if options.names and not any(name in model["path"] for name in options.names):
            continue
        outcome, details, seconds = check(options, module, model)
        totals[outcome] += 1
        print(
            f"{outcome:7} {seconds:6.1f} s  {model['path'].removeprefix('specifications/')}: {details}",
            flush=True,
        )
    count = sum(totals.values())
    print(
        f"{count} models: "
        + ", ".join(
            f"{totals[name]} {name.lower()}" for name in ("same", "refused", "limit", "WRONG")
        )
    )
    return 0 if count and not totals["WRONG"] and totals["same"] >= 0.85 * count else 1


if __name__ == "__main__":
    sys.exit(main())
