"""The cases of `random_calls.py` for descriptors, files and sockets."""

import ctypes
import fcntl
import os
import select
import socket
import stat
import struct
import termios

from raw_calls import Struct, call, draw, out, perform, place, succeeds

FILE, READ_ONLY, FOLDER, PIPE, _, PAIR, _, UDP, COUNTER, EPOLL, TIMER, LISTENER, _ = range(3, 16)
# Only these descriptors are opened and closed at random.
SPARE, CLOSED = [16, 17, 18], 30
FD = [*range(3, 16), *SPARE, *SPARE, CLOSED]
FILES = [FILE, READ_ONLY, CLOSED]
NO_FOLDER = [each for each in range(3, 16) if each != FOLDER]
SOCKET = [PAIR, PAIR + 1, UDP, LISTENER, FILE, *SPARE, *SPARE]
AT = [-100, -100, FOLDER, FILE, CLOSED]
PATH = [
    b"a",
    b"b",
    b"dir",
    b"dir/",
    b"dir/c",
    b"link",
    b"loop",
    b"gone",
    b"new",
    b"new/x",
    b"a/x",
    b"",
]
MODE = [0o600, 0o700, 0o755, 0o400, 0o200]
ACCESS = [os.F_OK, os.R_OK, os.W_OK, os.X_OK, 8]
NOFOLLOW = [0, 0x100, 1]
OPEN = [
    *(os.O_RDONLY, os.O_RDWR, os.O_WRONLY | os.O_APPEND, os.O_RDWR | os.O_TRUNC, os.O_DIRECTORY),
    *(os.O_RDWR | os.O_CREAT, os.O_CREAT | os.O_EXCL, os.O_NOFOLLOW, os.O_PATH | os.O_NOFOLLOW),
]
CLOEXEC = [0, os.O_CLOEXEC, 1 << 30]
OWNER = [-1, os.getuid, 0]
DATA, SIZE, OFFSET = b"\1\0\0\0\0\0\0\0abcdefgh", [0, 1, 8], [0, 5, 100, -1]
GATHER = Struct("4q", DATA, 8, DATA, 0)
SCATTER = Struct("4q", out("8s"), 8, out("3s"), 3)
PARTS, PLACE = [1, 2], [0, 5, 100]
TARGET = [b"a", b"b", b"dir", b"link", b"new"]
NO_TIME = Struct("qq", 0, 0)
TIMES, NO_TIMES = Struct("4q", 5, 0, [7, 9], 0), Struct("4q", 5, 0, 7, -1)
POLL = Struct("ihh", FD, [select.POLLIN, select.POLLOUT], 0, shown="ihh")
FD_SET = [0, Struct("Q120x", [0xFFF8, 1 << CLOSED], shown="Q")]
EVENTS = Struct("480x")


def show_status(data):
    links, mode, size, modified = struct.unpack_from("16xQI20xq32xq", data)
    is_file = stat.S_ISREG(mode) or stat.S_ISLNK(mode)
    # Releases of Linux differ in the mode of a descriptor without a file, such as an eventfd.
    return mode >> 12 != 0 and oct(mode), is_file and (links, size), 0 < modified < 10 and modified


STATUS = Struct("144x", shown=show_status)


def set_up():
    os.closerange(3, 100)
    os.mkdir("dir")
    for name in "a", "b", "dir/c":
        with open(name, "w") as file:
            file.write("0123456789")
    for name, target in ("link", "a"), ("loop", "loop"), ("gone", "new"):
        os.symlink(target, name)
    for name, flags in ("a", os.O_RDWR), ("b", os.O_RDONLY), (".", os.O_RDONLY):
        os.open(name, flags)
    os.pipe()
    for each in socket.socketpair():
        each.detach()
    with_port(socket.SOCK_DGRAM).detach()
    os.eventfd(0)
    call("epoll_create1", 0)
    call("timerfd_create", 1, 0)
    listener = with_port(socket.SOCK_STREAM)
    listener.listen(99)
    listener.detach()
    os.open("/dev/null", os.O_RDWR)


def with_port(kind):
    made = socket.socket(type=kind)
    made.bind(("127.0.0.1", 0))
    return made


def never_block():
    os.closerange(SPARE[-1] + 1, 100)
    for each in range(3, SPARE[-1] + 1):
        call("ioctl", each, termios.FIONBIO, Struct("i", 1))


def address_of(descriptor):
    address = place(bytes(16))
    call("getsockname", descriptor, address, Struct("i", 16))
    return address


def list_folder(name):
    folder, entries = call("open", [b".", b"dir", b"a"], 0), place(bytes(4096))
    size = folder if isinstance(folder, str) else call(name, folder, entries, [4096, 4096, 8])
    call("close", folder if isinstance(folder, int) else CLOSED)
    if isinstance(size, str):
        return size
    data, found = ctypes.string_at(entries, size), []
    while data:
        length, kind = struct.unpack_from("16xHB", data)
        found.append((data[19:length].split(b"\0")[0], kind))
        data = data[length:]
    return sorted(found)


def change_folder(name):
    try:
        return perform(name, PATH), perform("access", b"c", os.F_OK)
    finally:
        os.fchdir(FOLDER)


def asynchronous_io(_):
    address = place(bytes(8))
    call("io_setup", 4, address)
    context = ctypes.c_long.from_address(address).value
    request = Struct("q8xHHi3q16x", 7, [0, 1], 0, FILES, Struct("8x", shown="8s"), 8, 2)
    submitted = perform("io_submit", context, 1, Struct("q", request))
    least = int(submitted[0] == 1)
    events = perform("io_getevents", context, least, 1, out("q8xqq"), 0 if least else NO_TIME)
    return submitted[::2], events, call("io_destroy", context), call("io_destroy", context)


def connect(name):
    descriptor, family = draw.choice(SPARE), place(bytes(4))
    call("getsockopt", descriptor, socket.SOL_SOCKET, socket.SO_DOMAIN, family, Struct("i", 4))
    is_local = ctypes.c_int.from_address(family).value == socket.AF_UNIX
    return call(name, descriptor, LOCAL if is_local else address_of(LISTENER), 16)


LOCAL = Struct("H14s", socket.AF_UNIX, bytearray(b"socket"))
ANY_PORT = Struct("Hxx4B8x", socket.AF_INET, 127, 0, 0, 1)
OPTION = [socket.SO_KEEPALIVE, socket.SO_REUSEADDR, socket.SO_TYPE, socket.SO_ACCEPTCONN]
READABLE = [*OPTION, socket.SO_ERROR, socket.SO_DOMAIN, socket.SO_PROTOCOL]
NAME = (SOCKET, out("H110x"), Struct("i", [112, -1], shown="i"))
RIGHTS = Struct("qiii4x", 20, socket.SOL_SOCKET, socket.SCM_RIGHTS, FILES)
SENT = Struct("16x4q16x", GATHER, 2, RIGHTS, [0, 24])
RECEIVED = Struct("16x4q16x", SCATTER, 2, out("qiii4x"), [0, 24], shown="40xqi4xI")
RECEIVING = [0, socket.MSG_PEEK, socket.MSG_CMSG_CLOEXEC]
SPECIAL = ([b"special", b"a"], [stat.S_IFIFO | 0o600, stat.S_IFREG | 0o644, stat.S_IFDIR])

CASES = {
    "read": (FD, out("8s"), SIZE),
    "write": (FD, DATA, SIZE),
    "pread64": [(FD, out("8s"), SIZE, PLACE), (FILE, out("8s"), 8, OFFSET)],
    "pwrite64": [(FD, DATA, SIZE, PLACE), (FILE, DATA, 8, OFFSET)],
    "readv": [(FD, SCATTER, PARTS), (FILE, SCATTER, [0, 2, 2000])],
    "writev": [(FD, GATHER, PARTS), (FILE, GATHER, [0, 2, 2000])],
    "preadv": (FD, SCATTER, PARTS, OFFSET),
    "pwritev": (FD, GATHER, PARTS, OFFSET),
    "preadv2": (FD, SCATTER, 2, OFFSET),
    "pwritev2": (FILE, GATHER, 2, OFFSET, 0, [0, os.RWF_DSYNC, os.RWF_APPEND, 1 << 20]),
    "sendfile": ([*FILES, PIPE + 1, PAIR], FILES, [0, Struct("q", [0, 5], shown="q")], [1, 8]),
    "io_setup io_destroy io_submit io_getevents": asynchronous_io,
    "close": (SPARE,),
    "close_range": (SPARE, [17, 99, 3], [0, 4, 64]),
    "dup": (FD,),
    "dup2": (FD, SPARE),
    "dup3": (FD, SPARE, CLOEXEC),
    "fcntl": (FD, [0, 1, 2, 3, fcntl.F_DUPFD_CLOEXEC, fcntl.F_GETPIPE_SZ, 999], [0, 1, 17]),
    "ioctl": [
        (FD, [termios.FIONREAD, termios.FIOCLEX], out("i")),
        (FILES, termios.TCGETS, out("60x")),
    ],
    "pipe": (out("ii"),),
    "pipe2": (out("ii"), CLOEXEC),
    "eventfd": ([0, 3],),
    "eventfd2": ([0, 3], [*CLOEXEC, os.EFD_SEMAPHORE]),
    "memfd_create": (b"name", [0, 1, 1 << 10]),
    "poll": (POLL, 1, [0, 1]),
    "ppoll": (POLL, 1, NO_TIME, 0, 8),
    "select pselect6": (31, FD_SET, FD_SET, 0, NO_TIME),
    "epoll_create": ([0, 1],),
    "epoll_create1": (CLOEXEC,),
    "epoll_ctl": (EPOLL, [1, 1, 2, 3], FD, Struct("=IQ", [1, 4], 7)),
    "epoll_wait epoll_pwait": ([EPOLL, *FILES], EVENTS, [40, 40, 0], 0, 0, 8),
    "epoll_pwait2": ([EPOLL, *FILES], EVENTS, [40, 40, 0], NO_TIME, 0, 8),
    "fstat": (FD, STATUS),
    "fstatfs": (FD, out("120x")),
    "lseek": (NO_FOLDER, OFFSET, [0, 1, 2, 9]),
    "getdents64": list_folder,
    "fsync fdatasync": (FD,),
    "sync": (),
    "syncfs": ([PIPE, CLOSED],),
    "ftruncate": (FD, OFFSET),
    "fallocate": (FD, [0, 1], [0, 0, -1], [0, 30, 100]),
    "flock": (FILES + SPARE, [5, 6, 8, 0]),
    "fchdir": ([FOLDER, *FILES],),
    "fchmod": (FILES, MODE),
    "fchown": (FILES, OWNER, -1),
    "fadvise64": (FD, 0, [0, 0, -1], [0, 4, 99]),
    "readahead": ([*FILES, PIPE, PIPE + 1], 0, 10),
    "sync_file_range": (FD, [0, 0, -1], 0, [2, 64]),
    "open": (PATH, OPEN, MODE),
    "openat": (AT, PATH, OPEN, MODE),
    "creat": (PATH, MODE),
    "stat lstat": ([*PATH, b"special", b"socket"], STATUS),
    "newfstatat": (AT, PATH, STATUS, [*NOFOLLOW, 0x1000]),
    "statfs": (PATH, out("120x")),
    "access": (PATH, ACCESS),
    "faccessat": (AT, PATH, ACCESS),
    "faccessat2": (AT, PATH, ACCESS, NOFOLLOW),
    "readlink": (PATH, out("8s"), SIZE),
    "readlinkat": (AT, PATH, out("8s"), SIZE),
    "chdir": change_folder,
    "getcwd": succeeds(out("4096x"), [1, 4096]),
    "truncate": (PATH, OFFSET),
    "chmod": (PATH, MODE),
    "fchmodat": (AT, PATH, MODE),
    "chown lchown": (PATH, OWNER, -1),
    "fchownat": (AT, PATH, OWNER, -1, NOFOLLOW),
    "utime": (PATH, [0, Struct("qq", 5, 7)]),
    "utimes": [(PATH, [0, TIMES]), (b".", NO_TIMES)],
    "utimensat": [(AT, PATH, [0, TIMES], NOFOLLOW), (FOLDER, b".", NO_TIMES, 0)],
    "mkdir": (PATH, MODE),
    "mkdirat": (AT, PATH, MODE),
    "mknod": SPECIAL,
    "mknodat": (AT, *SPECIAL),
    "symlink": (PATH, PATH),
    "link rename": [(PATH, TARGET), (b"a", [b"dir/c", b"dir/d", b"a/x", b"new/x"])],
    "symlinkat": (PATH, AT, PATH),
    "linkat": (AT, PATH, FOLDER, TARGET, [0, 0x400, 1]),
    "rmdir unlink": ([*PATH, b"special", b"socket"],),
    "unlinkat": (AT, PATH, [0, 0x200, 1]),
    "renameat": (AT, PATH, FOLDER, TARGET),
    "renameat2": (AT, PATH, FOLDER, TARGET, [0, 1, 64]),
    "socket": ([socket.AF_UNIX, socket.AF_INET, 99], [1, 2, 1, 2, 77], 0),
    "socketpair": [(socket.AF_UNIX, [1, 2, 5], 0, out("ii")), (socket.AF_INET, 1, 0, out("ii"))],
    "bind": (SOCKET, [LOCAL, ANY_PORT], [16, 16, 1]),
    "listen": (SOCKET, 99),
    "connect": connect,
    "accept": (SOCKET, 0, 0),
    "accept4": [(SOCKET, 0, 0, os.O_CLOEXEC), (LISTENER, 0, 0, CLOEXEC)],
    "getsockname getpeername": NAME,
    "shutdown": ([PAIR, FILE, *SPARE], [0, 1, 2, 9]),
    "setsockopt": [
        (SOCKET, socket.SOL_SOCKET, OPTION, Struct("i", [0, 7]), 4),
        (UDP, socket.SOL_SOCKET, socket.SO_KEEPALIVE, DATA, 1),
    ],
    "getsockopt": (SOCKET, socket.SOL_SOCKET, READABLE, out("i"), Struct("i", 4, shown="i")),
    "sendto": [(SOCKET, DATA, SIZE, 0, 0, 0), (UDP, DATA, SIZE, 0, lambda: address_of(UDP), 16)],
    "recvfrom": (SOCKET, out("8s"), [1, 8], RECEIVING, 0, 0),
    "sendmsg": (SOCKET, SENT, 0),
    "recvmsg": (SOCKET, RECEIVED, RECEIVING),
    "sendmmsg": (SOCKET, SENT, 1, 0),
    "recvmmsg": (SOCKET, RECEIVED, 1, 0, 0),
}
