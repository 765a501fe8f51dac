"""Plain calls that servers make. Their results are compared with those on Linux."""

import asyncio
import fcntl
import mmap
import os
import random
import socket
import struct
import tempfile


def copies(dice):
    """The shortcuts that `Path.copy` takes, with random places and wrong descriptors."""
    with open("source", "wb") as file:
        file.write(dice.randbytes(50))
    source, target = os.open("source", os.O_RDONLY), os.open("target", os.O_WRONLY | os.O_CREAT)
    for _ in range(60):
        ends = dice.choice([(source, target)] * 6 + [(source, source), (target, target)])
        count, start, place = (dice.randrange(1, 60), *dice.choices([None, 0, 7, 70], k=2))
        os.lseek(source, dice.randrange(55), os.SEEK_SET)
        try:
            if dice.random() < 0.5 and hasattr(os, "copy_file_range"):
                yield os.copy_file_range(*ends, count, start, offset_dst=place)
            else:
                yield os.sendfile(ends[1], ends[0], start, count)
        except OSError as error:
            yield error.errno
        yield os.lseek(source, 0, os.SEEK_CUR), os.lseek(target, 0, os.SEEK_CUR)
    with open("target", "rb") as file:
        yield file.read()
    for descriptor, name in [(source, "source"), (target, "target")]:
        os.close(descriptor)
        os.remove(name)


async def calls():
    with socket.socket(type=socket.SOCK_DGRAM | socket.SOCK_NONBLOCK) as own:
        own.bind(("127.0.0.1", 0))
        seen = [own.sendmsg([b"ab", b"cd"], [], 0, own.getsockname()) for _ in range(3)]
        await asyncio.sleep(0.01)
        seen.append(fcntl.fcntl(own, fcntl.F_SETFL, fcntl.fcntl(own, fcntl.F_GETFL)))
        parts = [bytearray(1), bytearray(5)]
        seen += [own.recvmsg(9, 0, socket.MSG_DONTWAIT)[:3], own.recvmsg_into(parts)[:3], parts]
        seen.append(own.recvmsg(3) == (b"abc", [], socket.MSG_TRUNC, own.getsockname()))
    with mmap.mmap(-1, 8) as memory:
        seen += [memory.write(b"abc"), memory[:4]]
    with tempfile.TemporaryDirectory() as folder:
        before = os.getcwd()
        os.chdir(folder)
        seen += copies(random.Random(1))
        with open("lock", "w") as file:  # noqa: ASYNC230
            lock = struct.pack("hhqqi4x", fcntl.F_WRLCK, 0, 0, 0, 0)
            seen += [fcntl.fcntl(file, each, lock) for each in (fcntl.F_SETLK, fcntl.F_GETLK)]
            seen.append(fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB))
        with open("lock") as file:  # noqa: ASYNC230
            try:
                fcntl.lockf(file, fcntl.LOCK_EX)
            except OSError as error:
                seen.append(error.errno)
        seen += [os.access(each, os.R_OK | os.W_OK) for each in ("lock", "none")]
        seen += [os.listdir(folder), os.path.samefile(os.path.abspath("lock"), f"{folder}/lock")]
        seen += [os.access(each, os.X_OK) for each in ("lock", ".")]
        os.mkdir("a")
        os.chdir("a")
        os.rename("../a", "../b")
        seen.append(os.getcwd().endswith("/b"))
        held = os.open(".", os.O_RDONLY)
        os.rmdir("../b")
        os.makedirs(f"{folder}/b/new")
        seen += [os.listdir(), os.listdir(held), os.path.exists("new"), os.path.exists("../b/new")]
        os.chdir("..")
        os.fchdir(held)
        os.close(held)
        try:
            seen.append(os.getcwd())
        except OSError as error:
            seen.append(error.errno)
        os.chdir(before)
    return repr(seen)


def work():
    return asyncio.run(calls())
