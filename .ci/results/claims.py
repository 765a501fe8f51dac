#!/usr/bin/env python3
"""Writes results/claims.csv and results/flaws.csv. With --short, it only prints their rows.

    nocturne claims --run --json | .ci/results/claims.py

Every verdict is one that the run has obtained. Predictions appear only where they differ.
"""

import json
import sys

import data_files

UNTESTED = {
    "testable": "testable, but no experiment yet",
    "editorial": "editorial",
    "not-testable": "not testable",
}


def nearest(verdict):
    """The words for a verdict of a nearest test, which cannot prove or refute its claim."""
    return verdict.replace("holds", "supported").replace("refuted", "questioned")


def verdict(row, design):
    if not row["tests"] or not row["predicted"][design]:
        return ""
    obtained, predicted = row["obtained"][design], row["predicted"][design]
    if row["kind"] == "nearest":
        obtained, predicted = nearest(obtained), nearest(predicted)
    return obtained + ("" if obtained == predicted else f", BUT PREDICTED {predicted}")


def evidence(row, design):
    """Each command for one design, and what it gave."""
    seen = {}
    for test in row["tests"]:
        if test["design"] == design:
            seen.setdefault(test["command"], []).append(
                f"needs {test['needs']}, got {test['observed']}"
            )
    return " | ".join(f"{command} → {'; '.join(results)}" for command, results in seen.items())


def claim(row, commit):
    return {
        "claim": row["id"],
        "paper": row["paper"],
        "section": row["section"],
        "statement": row["statement"],
        "verdict": row["summary"] if row["tests"] else UNTESTED[row["kind"]],
        "as published": verdict(row, "published"),
        "as repaired": verdict(row, "repaired"),
        "nearest test": row["reason"] if row["kind"] == "nearest" else "",
        "why there is no verdict": "" if row["tests"] else row["reason"],
        "our reading": row["note"],
        "flaws": ", ".join(row["flaws"]),
        "evidence as published": evidence(row, "published"),
        "evidence as repaired": evidence(row, "repaired"),
        "headline": row["headline"],
        "commit": commit,
    }


def flaw(row):
    fields = "paper", "section", "problem", "repair"
    return {
        "flaw": row["id"],
        **{field: row[field] for field in fields},
        "claims": ", ".join(row["claims"]),
    }


def main():
    result, commit = json.load(sys.stdin), data_files.commit()
    rows, is_complete = result["rows"], "--short" not in sys.argv
    if any(row["tests"] and row["agrees"] is None for row in rows):
        sys.exit("error: some evidence has not run")
    data_files.write("claims", [claim(row, commit) for row in rows], is_complete)
    data_files.write("flaws", list(map(flaw, result["flaws"])), is_complete)


if __name__ == "__main__":
    main()
