#!/usr/bin/env python3
"""Writes results/claims.md to standard output.

    nocturne claims --run --json | .ci/results/claims.py

Every verdict on the page is one that the run has obtained. Predictions appear only where they differ.
"""

import json
import sys

GROUPS = [
    "refuted, and repaired",
    "refuted as published",
    "refuted, tested on the repaired design only",
    "holds as published",
    "holds, tested on the repaired design only",
]
UNTESTED = {
    "testable": "testable, but no experiment yet",
    "editorial": "editorial",
    "not-testable": "not testable",
}


def nearest(verdict):
    """The words for a verdict of a nearest test, which cannot prove or refute its claim."""
    return verdict.replace("holds", "supported").replace("refuted", "questioned")


def table(titles, rows):
    print("\n| " + " | ".join(titles) + " |\n" + "|---" * len(titles) + "|")
    for row in rows:
        print("| " + " | ".join(str(cell).replace("|", "\\|") for cell in row) + " |")


def summary(rows, counts):
    print(f"""# The papers' claims

`nocturne claims --run` ran {counts["experiments"]} experiments for the {counts["rows"]} claims of three papers. {counts["agree"]} claims got the predicted
verdicts, and {counts["differ"]} did not. `.ci/long claims` writes this page, and [the guide](../Sources/Guides/Claims.md) explains it.""")
    for title, names in [
        ("verdict on the claim", GROUPS + ["undecided"]),
        ("verdict of a nearest test", map(nearest, GROUPS)),
    ]:
        lines = []
        for name in names:
            group = [row for row in rows if row["summary"] == name]
            examples = "; ".join(
                f"{row['headline']} ({row['id']})" for row in group if row["headline"]
            )
            if group:
                lines.append([f"**{name}**", len(group), examples])
        table([title, "claims", "the most important claims"], lines)
    untested = [
        f"{sum(row['kind'] == kind and not row['tests'] for row in rows)} {text}"
        for kind, text in UNTESTED.items()
    ]
    print(f"""
Without a verdict: {"; ".join(untested)}.

*Holds* means for the seeds, or within the bounds, of the experiments. A *nearest test* decides only a related statement, which
the claim's row gives. If that holds, the claim is *supported*. If not, the claim is *questioned*, and may still be true.
Where a paper gives no inputs for a figure, we chose them: *supported* then shows only that the figure is possible.
*As published* means [our reading](../Sources/Guides/AsPublished.md) of a paper's text and code.
A paper often repeats a claim, and each place counts. `nocturne claims ID --run` repeats one row.""")


def verdict(row, design):
    """The verdict for one design, and what each experiment gave."""
    obtained, predicted = row["obtained"][design], row["predicted"][design]
    if not predicted:
        return ""
    if row["kind"] == "nearest":
        obtained, predicted = nearest(obtained), nearest(predicted)
    seen = {}
    for test in row["tests"]:
        if test["design"] == design:
            seen.setdefault(test["command"], []).append(
                f"needs {test['needs']}, got {test['observed']}"
            )
    lines = [f"**{obtained}**" + ("" if obtained == predicted else f", BUT PREDICTED {predicted}")]
    lines += [f"`{command}` → {'; '.join(results)}" for command, results in seen.items()]
    return "<br>".join(lines)


def statement(row):
    parts = [row["statement"]]
    if row["kind"] == "nearest":
        parts.append(f"*Nearest test:* {row['reason']}")
    if row["note"]:
        parts.append(f"*Our reading:* {row['note']}")
    return "<br>".join(parts + ([", ".join(row["flaws"])] if row["flaws"] else []))


def main():
    result = json.load(sys.stdin)
    rows = result["rows"]
    if any(row["tests"] and row["agrees"] is None for row in rows):
        sys.exit("error: some evidence has not run")
    summary(rows, result["counts"])
    for paper in dict.fromkeys(row["paper"] for row in rows):
        own = [row for row in rows if row["paper"] == paper]
        print(f"\n## {paper}\n\n### Claims with a verdict")
        table(
            ["claim", "section", "the paper says", "as published", "as repaired"],
            [
                [
                    row["id"],
                    row["section"],
                    statement(row),
                    verdict(row, "published"),
                    verdict(row, "repaired"),
                ]
                for row in own
                if row["tests"]
            ],
        )
        print("\n### Claims without a verdict")
        table(
            ["claim", "section", "the paper says", "why there is no verdict"],
            [
                [
                    row["id"],
                    row["section"],
                    statement(row),
                    f"**{UNTESTED[row['kind']]}**<br>{row['reason']}",
                ]
                for row in own
                if not row["tests"]
            ],
        )
        print("\n### Flaws")
        table(
            ["flaw", "section", "problem", "repair", "claims"],
            [
                [
                    flaw["id"],
                    flaw["section"],
                    flaw["problem"],
                    flaw["repair"],
                    ", ".join(flaw["claims"]),
                ]
                for flaw in result["flaws"]
                if flaw["paper"] == paper
            ],
        )


if __name__ == "__main__":
    main()
