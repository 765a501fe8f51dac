#!/usr/bin/env python3
"""readers.py PROGRAM [PAGE…]: hands pages and exports to other people's readers. One that is not installed is skipped, loudly.

Debian: chromium, graphviz, libhdrhistogram-java. PyPI: itf-py, junitparser."""

import html, importlib.util, json, pathlib, re, shutil, subprocess, sys, tempfile

program, pages = sys.argv[1], sys.argv[2:]
JAR = "/usr/share/java/hdrhistogram.jar"

# Runs in the browser, for a page in a frame of each width.
PROBE = """
onload = () => {
  const faults = [];
  for (const frame of document.querySelectorAll('iframe')) {
    const page = frame.contentDocument, say = text => faults.push(`${frame.width} px: ${text}`);
    for (const part of page.querySelectorAll('details')) part.open = true;
    if (!page.querySelector('#answer')) say('no answer');
    if (page.documentElement.scrollWidth > +frame.width) say('wider than the window');
    if (page.scripts.length || frame.contentWindow.performance.getEntriesByType('resource').length) say('a script or a request');
    for (const picture of page.querySelectorAll('svg[role=img]')) {
      const labels = [...picture.querySelectorAll('text')].map(label => [label.textContent, label.getBoundingClientRect()]);
      labels.forEach(([one, a], index) => labels.slice(0, index).forEach(([other, b]) => {
        if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) say(`'${one}' overlaps '${other}'`);
      }));
    }
  }
  document.body.textContent = JSON.stringify(faults);
};"""


def run(*words, text=None):
    return subprocess.run(words, input=text, capture_output=True, text=True, check=True)


def faults_of(page):
    frames = "".join(
        f'<iframe width={width} srcdoc="{html.escape(page)}"></iframe>' for width in (1200, 400)
    )
    (out / "probe.html").write_text(
        f"<!DOCTYPE html><meta charset=utf-8><script>{PROBE}</script><body>{frames}"
    )
    seen = run(
        "chromium",
        "--headless",
        "--no-sandbox",
        "--enable-logging=stderr",
        "--dump-dom",
        str(out / "probe.html"),
    )
    return json.loads(re.search(r"<body>(.*)</body>", seen.stdout, re.S)[1]) + re.findall(
        r"CONSOLE.*", seen.stderr
    )


def browser():
    bad = "<svg role=img><text y=20>a</text><text y=22>b</text><path d=x /></svg>"
    assert all(
        any(word in fault for fault in faults_of(bad)) for word in ("overlaps", "CONSOLE")
    ), "the probe sees nothing"
    for page in [*out.rglob("report.html"), *map(pathlib.Path, pages)]:
        faults = faults_of(page.read_text())
        assert not faults and page.stat().st_size < 2_000_000, (page, faults)


def histogram():
    (out / "log.hlog").write_text(export("hlog"))
    for case in json.loads(run(program, "report", results, "--json").stdout)["cases"]:
        table = run(
            "java",
            "-cp",
            JAR,
            "org.HdrHistogram.HistogramLogProcessor",
            "-i",
            str(out / "log.hlog"),
            "-tag",
            case["case"] + "/final",
            "-outputValueUnitRatio",
            "1",
        ).stdout
        theirs = {
            float(share): float(value)
            for value, share in re.findall(r"^ *([\d.]+) ([01]\.\d+) ", table, re.M)
        }
        ours = case["latencyUs"]["final"]
        assert [theirs[0.5], theirs[0.9], theirs[0.95]] == [
            ours["p50"],
            ours["p90"],
            ours["p95"],
        ], (theirs, ours)


def junit():
    import junitparser

    assert len(list(junitparser.JUnitXml.fromstring(export("junit").encode()))) == 6


def itf():
    import itf_py

    assert len(itf_py.trace_from_json(json.loads(trace("itf"))).states) == trace("jsonl").count(
        "\n"
    )


def graph():
    run("acyclic", "-n", text=trace("dot"))


def export(form):
    return run(program, "report", results, "--format", form).stdout


def trace(form):
    return run(program, "replay", "noc-quorum-fork", "--trace", form).stdout


with tempfile.TemporaryDirectory() as folder:
    out, results = pathlib.Path(folder), folder + "/noc-partition-heal"
    run(
        program,
        "run",
        "noc-partition-heal",
        "noc-write-pbft-sweep",
        "noc-quorum-fork",
        "--report",
        "--out",
        folder,
    )
    for check, is_there in [
        (browser, shutil.which("chromium")),
        (histogram, shutil.which("java") and pathlib.Path(JAR).exists()),
        (junit, importlib.util.find_spec("junitparser")),
        (itf, importlib.util.find_spec("itf_py")),
        (graph, shutil.which("acyclic")),
    ]:
        if is_there:
            check()
        print(
            f"{check.__name__}: {'accepted' if is_there else 'SKIPPED, its reader is not installed'}"
        )
