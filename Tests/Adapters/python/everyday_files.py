"""The usual work with tempfile, shutil and pathlib. Its result is compared with that on Linux."""

import glob
import os
import shutil
import tempfile
from pathlib import Path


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
    return repr([*seen, root.exists()])
