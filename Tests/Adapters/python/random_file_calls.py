"""Random sequences of file calls. The tests run this module on real files, and in the sandbox."""

import errno
import fcntl
import glob
import mmap
import os
import random
import stat
import zlib
from pathlib import Path

NAMES = ["a", "b", "c"] * 4 + ["a/b", "b/a", "a/b/c", "\u00e9", "e\u0301", 'q"\\\n']
NAMES += ["\udcfe", "\udcff", "\U0010fffe"]
ODD_NAMES = ["a/", "b/.", "a/../b", "a/b/..", "./c", "a//b"]
FLAGS = [os.O_CREAT] * 3 + [os.O_EXCL, os.O_TRUNC, os.O_APPEND, os.O_SYNC, 0, 0]
MODES = ["rb", "wb", "ab", "xb", "r+b", "w+b", "a+b", "r", "w", "a+", "rw", "rbt"]


def status(found):
    return stat.S_ISDIR(found.st_mode) or (found.st_size, found.st_nlink)


def step(draw, folder, names, descriptors, files, maps):
    path, other = (os.path.join(folder, name) for name in draw.choices(names, k=2))
    offset, count = draw.choices([0, 0, 1, 3, 510, 512, 1030], k=2)
    data, origin = draw.randbytes(draw.choice([0, 1, 3, 600])), draw.randrange(3)
    flags = draw.choice([0, 1, 2, 2]) | draw.choice(FLAGS) | draw.choice(FLAGS)
    calls = [
        lambda: descriptors.append(os.open(path, flags)),
        lambda: files.append(open(path, draw.choice(MODES), draw.choice([0, 16, 8192]))),
    ] * 3 + [
        lambda: os.rename(path, other),
        lambda: os.link(path, other),
        lambda: os.remove(path),
        lambda: os.mkdir(path),
        lambda: os.makedirs(path, exist_ok=origin == 0),
        lambda: os.rmdir(path),
        lambda: os.truncate(path, offset),
        lambda: sorted(os.listdir(path)),
        lambda: sorted(map(os.path.basename, glob.glob(folder + "/*"))),
        lambda: status(os.stat(path)),
        lambda: (os.path.exists(path), os.path.isfile(path), os.path.isdir(path)),
        lambda: Path(path).read_bytes(),
        lambda: Path(path).unlink(missing_ok=True),
    ]
    if descriptors:
        descriptor = draw.choice(descriptors)
        lock = draw.choice([fcntl.LOCK_SH, fcntl.LOCK_EX, fcntl.LOCK_UN]) | fcntl.LOCK_NB
        # The position in a folder depends on the file system.
        is_folder = status(os.fstat(descriptor)) is True
        calls += [
            lambda: descriptors.remove(descriptor) or os.close(descriptor),
            lambda: descriptors.append(os.dup(descriptor)),
            lambda: os.read(descriptor, count),
            lambda: os.pread(descriptor, count, offset - 1),
            lambda: os.write(descriptor, data),
            lambda: os.pwrite(descriptor, data, offset - 1),
            lambda: is_folder or os.lseek(descriptor, offset - 2, origin),
            lambda: os.ftruncate(descriptor, offset - 1),
            lambda: os.fsync(descriptor),
            lambda: sorted(os.listdir(descriptor)),
            lambda: sorted((each.path, each.is_dir()) for each in os.scandir(descriptor)),
            lambda: os.mkdir("b", dir_fd=descriptor),
            lambda: os.rename(src="b", dst=other, src_dir_fd=descriptor),
            lambda: status(os.fstat(descriptor)),
            lambda: fcntl.flock(descriptor, lock),
            lambda: open(descriptor, "rb", closefd=False).read(),
            lambda: is_folder or maps.append(mmap.mmap(descriptor, count, access=origin)),
        ]
    if files:
        file = draw.choice(files)
        calls += [
            lambda: file.write(data if "b" in file.mode else "text"),
            lambda: "b" in file.mode and file.read(count or -1),
            lambda: file.seek(offset, origin),
            lambda: file.truncate(offset),
            file.flush,
            file.close,
        ]
    if maps and len(mapped := draw.choice(maps)) <= mapped.size():
        calls += [
            lambda: mapped[offset:count],
            lambda: mapped[offset - 1],
            lambda: mapped.__setitem__(slice(offset, offset + len(data)), data),
            lambda: mapped.resize(count + 1),
            mapped.flush,
        ] * 2
    call = draw.choice(calls)
    try:
        result = call()
    except (OSError, ValueError, IndexError, TypeError) as error:
        result = type(error).__name__, errno.errorcode.get(getattr(error, "errno", None))
    if isinstance(result, bytes):
        result = len(result), zlib.crc32(result)
    line = call.__code__.co_firstlineno if call.__name__ == "<lambda>" else call.__name__
    return ascii((line, path[len(folder) :], other[len(folder) :], flags, result))


def results(folder, seed, names=NAMES + ODD_NAMES):
    """Returns the result of each call, and then the contents of the files."""
    os.mkdir(folder := f"{folder}/{seed}")
    draw, descriptors, files, maps = random.Random(seed), [], [], []
    found = [step(draw, folder, names, descriptors, files, maps) for _ in range(80)]
    for each in files + maps:
        each.close()
    for descriptor in descriptors:
        os.close(descriptor)
    return [*found, contents(folder)]


def contents(path):
    if os.path.isdir(path):
        return {name: contents(f"{path}/{name}") for name in os.listdir(path)}
    return zlib.crc32(Path(path).read_bytes())
