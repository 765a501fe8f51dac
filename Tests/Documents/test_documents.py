"""The checks of the documents must be able to fail."""

import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parents[2] / ".ci/docs"
sys.path.insert(0, str(SCRIPTS))
from manual import Manual

LESSON = """
```text title="sub/a"
one
two
```
```diff title="sub/a"
-two
+three
```
```console
$ cd sub
$ cat a; seq 5; nocturne took $RANDOM s
one
three
...
5
took ... s
$ false  # exits with 1
```
<!-- picture: a 10x10 -->
![A page](a.png)
"""


class DocumentTests(unittest.TestCase):
    def setUp(self):
        self.root = Path(tempfile.mkdtemp()).resolve()
        self.addCleanup(shutil.rmtree, self.root)

    def write(self, name, text):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def script(self, name, *words):
        return subprocess.run([SCRIPTS / name, *words], capture_output=True, text=True)

    def follow(self, text, *options):
        return self.script("tutorials.py", shutil.which("echo"), self.write("a.md", text), *options)

    def test_each_mistake_in_a_tutorial_fails(self):
        self.assertEqual(self.follow(LESSON).returncode, 0)
        for old, new, complaint in [
            ("+three", "+four", "other output"),
            ("\n...\n", "\n", "other output"),
            ("took ... s\n", "", "other output"),
            ("# exits with 1", "", "exit code 1"),
            ("$ false", "$ true", "exit code 0"),
            ("-two", "-wo", "0 times"),
            ("picture: a", "picture: b", "0 files"),
        ]:
            result = self.follow(LESSON.replace(old, new))
            self.assertEqual(result.returncode, 1, old)
            self.assertIn(complaint, result.stdout)

    def test_an_update_keeps_the_gaps_and_the_exit_codes(self):
        self.follow(LESSON.replace("three\n...\n5", "old\n...\n4711"), "--update")
        self.assertEqual((self.root / "a.md").read_text(), LESSON)
        self.assertEqual(self.follow(LESSON.replace("false", "true"), "--update").returncode, 1)

    def test_a_package_has_what_its_guides_link_to(self):
        guide = self.write("Sources/Guides/A.md", "[`b`](../../specs/B.md#b) `f[x](y)`")
        self.write("specs/B.md", "[c](../Sources/Adapters/python/examples)")
        self.write("Sources/Adapters/python/examples/c.py", "")
        copy = Manual(self.root / "out", self.root).add(guide)
        self.assertEqual(copy.read_text(), "[`b`](../specs/B.md#b) `f[x](y)`")
        self.assertEqual((self.root / "out/specs/B.md").read_text(), "[c](../examples)")
        self.assertTrue((self.root / "out/examples/c.py").exists())

    def test_no_command_of_a_guide_names_the_sources(self):
        for guide in (SCRIPTS.parent / "Sources/Guides").rglob("*.md"):
            blocks = "".join(re.findall(r"(?ms)^```.*?^```$", guide.read_text()))
            command = r"(?m)^(?:\$ )?(?:cd|cp|python3|(?:\./)?nocturne)\b.* (?:Sources|Tests)/.*"
            with self.subTest(guide.name):
                self.assertEqual(re.findall(command, blocks), [])

    def test_the_site_refuses_dead_links_and_unlisted_guides(self):
        self.write("Sources/Guides/README.md", "# Index\n\n## Part\n\n- [A](A.md)\n")
        self.write("Sources/Guides/B.md", "# B\n")
        for links, complaints in [
            ("[x](C.md)", ["A.md:3: dead link C.md"]),
            ("[x](B.md#gone) [y](#lost)", ["gone", "lost", "isn't included"]),
        ]:
            self.write("Sources/Guides/A.md", f"# A\n\n{links}\n")
            result = self.script("site", self.root)
            self.assertNotEqual(result.returncode, 0)
            for complaint in complaints:
                self.assertIn(complaint, result.stderr)
