"""The usual work with tempfile, shutil and pathlib. Its result is compared with that on Linux."""

import glob
import hashlib
import os
import random
import shutil
import sys
import tempfile
from pathlib import Path

IS_3_15 = sys.version_info >= (3, 15)
NAMES = ["a", "a", "a/b", "a/file", "a/file", "link", "c", "c/file", "a/b/c"]


def attempt(call, *values, **options):
    try:
        return call(*values, **options)
    except OSError as error:
        return error.errno


def newer_calls(root, seed):
    """Random uses of what Python 3.14 has added to pathlib, and the files that they leave."""
    dice, seen = random.Random(seed), []
    (root / "a/b").mkdir(parents=True, **{"parent_mode": 0o700} if IS_3_15 else {})
    (root / "a/file").write_bytes(dice.randbytes(dice.choice([0, 9, 5_000])))
    os.link(root / "a/file", root / "link")
    for _ in range(12):
        source, target = (root / dice.choice(NAMES) for _ in range(2))
        name = dice.choice(["copy", "copy", "copy_into", "move", "move_into"])
        options = {"preserve_metadata": dice.random() < 0.5} if "copy" in name else {}
        result = attempt(getattr(source, name), target, **options)
        seen.append(result if isinstance(result, int) else str(result.relative_to(root)))
        seen += [source.info.is_dir(), target.exists(follow_symlinks=False), target.is_junction()]
    for path in sorted(root.rglob("*")):
        seen.append(str(path.relative_to(root)))
        if path.is_file(follow_symlinks=False):
            with open(path, "rb") as file:
                buffer = bytearray(6_000)
                seen += [os.readinto(file.fileno(), buffer), sum(buffer), path.stat().st_blocks]
    return seen


def work():
    with tempfile.TemporaryDirectory() as name:
        root = Path(name)
        (root / "a/b").mkdir(parents=True)
        with tempfile.NamedTemporaryFile("w", dir=root / "a", delete=False) as new:
            new.write("state")
        os.chmod(new.name, 0o644)
        os.replace(new.name, root / "a/state.json")
        (root / "a/b/empty").touch()
        shutil.copy2(root / "a/state.json", root / "a/b")
        shutil.copytree(root / "a", root / "copy")
        shutil.move(root / "copy/state.json", root)
        with tempfile.TemporaryFile() as hidden, tempfile.NamedTemporaryFile(dir=root):
            hidden.write(b"hidden")
            hidden.seek(0)
            seen = [hidden.read(), len(os.listdir(root))]
        for found in (root.rglob("*"), root.glob("*/*.json"), glob.glob(f"{root}/*/b/e*")):
            seen.append(sorted(str(Path(each).relative_to(root)) for each in found))
        shutil.rmtree(root / "a")
        seen.append(sorted(each for _, _, files in os.walk(root) for each in files))
        seen += [
            (root / "copy/../state.json").resolve().read_text(),
            shutil.disk_usage(root).free > 0,
        ]
        try:
            shutil.copy(root / "state.json", root)
        except shutil.SameFileError:
            seen.append("same")
        if sys.version_info >= (3, 14):
            results = repr([newer_calls(root / str(seed), seed) for seed in range(30)])
            seen.append(hashlib.sha256(results.encode()).hexdigest())
    return repr([*seen, root.exists()])
