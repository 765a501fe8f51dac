"""The cases of `random_calls.py` for memory, signals, processes and time."""

import ctypes
import mmap
import os
import resource
import signal
import subprocess

from file_cases import CLOEXEC, FD, FILES, NO_TIME, TIMER
from raw_calls import Struct, call, draw, out, perform, place, succeeds, viewed

PAGE = 4096
PRIVATE = mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS
REGION = call("mmap", 0, 4 * PAGE, 3, PRIVATE, -1, 0)
ADDRESS = [REGION, REGION, REGION + 1, PAGE]
# No process can have this number.
NOBODY = 1 << 23
SELF, ZERO_OR_NOBODY, USER = [os.getpid, NOBODY], [0, NOBODY], [os.getuid, 0]
GROUP = [os.getgid, 0]
NUMBER = [0, signal.SIGUSR1, 99]
WAITED = Struct("Q", 1 << signal.SIGUSR1 - 1)
QUEUED = Struct("iii12xq96x", 0, 0, -1, [5, 6])
CLOCK = [0, 1, 4, 7, 99]
SLEEP = Struct("qq", 0, [1000, -1, 10**9])
NEVER = Struct("4q", [0, 7], [0, 0, -1], [0, 4 * 10**9], 0)
LIMIT, LIMITS = [resource.RLIMIT_FSIZE, 99], Struct("qq", [50, -1], [-1, -1, 10])
CAPABILITIES = Struct("Ii", [0x20080522, 1], 0)
PRIORITY = Struct("i", [0, 0, 5])


def set_up():
    signal.pthread_sigmask(signal.SIG_SETMASK, [signal.SIGUSR1])
    signal.signal(signal.SIGALRM, lambda *_: None)
    os.umask(0o22)


def integer(address):
    return ctypes.c_int.from_address(address)


def move_and_unmap(_):
    old = call("mmap", 0, PAGE, 3, PRIVATE, -1, 0)
    integer(old).value = 7
    new = call("mremap", old, PAGE, [100 * PAGE, 0], 1)
    if isinstance(new, str):
        return new
    kept = integer(new).value
    return kept, call("munmap", [new, new + 1], PAGE), call("mincore", new, PAGE, out("x"))


def advise(name):
    address = call("mmap", 0, PAGE, 3, [PRIVATE, mmap.MAP_SHARED | mmap.MAP_ANONYMOUS], -1, 0)
    integer(address).value = 7
    advice = [mmap.MADV_WILLNEED, mmap.MADV_DONTNEED, mmap.MADV_REMOVE, mmap.MADV_DONTFORK, 18, 999]
    result = perform(name, address, PAGE, advice)
    if (child := os.fork()) == 0:
        os._exit(9 if call("mincore", address, PAGE, out("x")) else integer(address).value)
    return result, os.waitpid(child, 0)[1]


def share_a_segment(_):
    segment = call("shmget", 0, [56, 56, 0], 0o1600)
    if isinstance(segment, str):
        return segment
    address = call("shmat", segment, 0, 0)
    call("shmctl", segment, 0, 0)
    if (child := os.fork()) == 0:
        integer(address).value = 7
        os._exit(0)
    os.waitpid(child, 0)
    status = perform("shmctl", segment, 2, out("20xH26xq32xq16x"))
    return status, integer(address).value, call("shmdt", address), call("shmdt", address)


def wait_for_a_signal(name):
    signal.setitimer(signal.ITIMER_REAL, 0.005, 0.005)
    result = call("pause") if name == "pause" else call("rt_sigsuspend", WAITED, 8)
    signal.setitimer(signal.ITIMER_REAL, 0)
    return result


def run_a_child(name):
    def one_of(*names):
        return name if name in names else draw.choice(names)

    start, end = one_of("fork", "clone"), one_of("exit", "exit_group", "execve", "execveat")
    path = draw.choice([b"/bin/false", b"/bin", b"none"])
    program = (path, Struct("qq", path, 0), 0)
    if (child := call(start, signal.SIGCHLD)) == 0:
        arguments = {"execve": program, "execveat": (-100, *program)}.get(end, [7])
        os._exit(len(call(end, *arguments)))
    if one_of("wait4", "waitid") == "wait4":
        result, *rest = perform("wait4", child, out("i"), 0, 0)
        return result == child, rest, call("wait4", child, 0, 0, 0)
    return perform("waitid", os.P_PID, child, out("iii12xi100x"), os.WEXITED, 0)


def set_and_get(name):
    setting, value, getting, result = draw.choice(
        [(15, b"a name that is far too long", 16, "16s"), (1, [9, 99], 2, "i"), (36, 1, 37, "i")]
    )
    return perform(name, setting, value), perform(name, getting, out(result))


def use_a_timer(_):
    address = place(bytes(4))
    if error := call("timer_create", [0, 1, 99], Struct("qii48x", 0, 0, 1), address):
        return error
    timer = integer(address).value
    results = [perform("timer_settime", timer, 0, Struct("4q", [0, 7], 0, 1000, 0), 0)]
    results.append(perform("timer_gettime", timer, out("qq16x")))
    return results + [call(each, timer) for each in ["timer_getoverrun", *["timer_delete"] * 2]]


def is_own(getter, *arguments):
    return viewed(lambda result: result == getter(), *arguments)


def own_ids(getter):
    one = Struct("4x", shown=lambda data: int.from_bytes(data[:4], "little") == getter())
    return one, one, one


def as_proc_says():
    return int(os.readlink("/proc/self"))


def parent_as_proc_says():
    with open("/proc/self/stat") as file:
        return int(file.read().split(")")[1].split()[1])


CASES = {
    "futex": (Struct("i", 1), [128, 129, 137, 99], [0, 1], Struct("qq", 0, 1000), 0, [-1, 0]),
    "mmap": succeeds(0, [PAGE, PAGE, 0], [1, 3], [1, 2, PRIVATE, 0], FD[:8], [0, 0, 1]),
    "munmap mremap": move_and_unmap,
    "mprotect": (ADDRESS, PAGE, [1, 3, 0x100]),
    "brk": succeeds(0),
    "madvise": advise,
    "mincore": (ADDRESS, PAGE, out("x")),
    "msync": (ADDRESS, PAGE, [1, 4, 5]),
    "mlock mlock2 munlock": (ADDRESS, PAGE),
    "mlockall munlockall": lambda _: (perform("mlockall", [6, 0, 64]), call("munlockall")),
    "membarrier": succeeds([0, 1 << 20]),
    "shmget shmat shmdt shmctl": share_a_segment,
    "rt_sigaction": ([12, 9, 0, 65], [0, Struct("q24x", 1)], out("q24x"), [8, 8, 4]),
    "rt_sigprocmask": ([0, 1, 9], [0, Struct("Q", [1 << 11, 1 << 8])], out("Q"), [8, 8, 4]),
    "rt_sigreturn rt_sigsuspend pause": wait_for_a_signal,
    "rt_sigpending": (out("Q"), 8),
    "rt_sigtimedwait": (WAITED, out("iii12xi100x"), NO_TIME, 8),
    "rt_sigqueueinfo": [(SELF, signal.SIGUSR1, QUEUED), (os.getpid, NUMBER, QUEUED)],
    "rt_tgsigqueueinfo": (SELF, SELF, NUMBER[:2], QUEUED),
    "sigaltstack": ([0, Struct("qiq", bytes(16384), [0, 2, 9], [100, 16384])], out("8xiq")),
    "kill tkill": (SELF, NUMBER),
    "tgkill": (SELF, SELF, NUMBER),
    "signalfd": ([-1, *FILES], WAITED, 8),
    "signalfd4": (-1, WAITED, [8, 8, 4], CLOEXEC),
    "clone fork execve execveat exit exit_group wait4 waitid": run_a_child,
    "vfork": lambda _: subprocess.call(["/bin/false"]),
    "set_tid_address": is_own(os.getpid, 0),
    "set_robust_list": (REGION, [24, 1]),
    "arch_prctl": ([0x1003, 0x9999], out("8x")),
    "prctl": set_and_get,
    "personality": succeeds(0xFFFF_FFFF),
    "getrlimit": (LIMIT, out("qq")),
    "setrlimit": (LIMIT, LIMITS),
    "prlimit64": (ZERO_OR_NOBODY, LIMIT, [0, LIMITS], out("qq")),
    "getrusage": ([0, -1, 1, 9], out("144x")),
    "umask": ([0o22, 0o77],),
    "getpid gettid": is_own(as_proc_says),
    "getppid": is_own(parent_as_proc_says),
    "getpgrp getpgid getsid": is_own(os.getpid, ZERO_OR_NOBODY),
    "setpgid": (ZERO_OR_NOBODY, [0, -1]),
    "setsid": is_own(os.getpid),
    "getuid geteuid": is_own(lambda: os.stat(".").st_uid),
    "getgid getegid": is_own(lambda: os.stat(".").st_gid),
    "getresuid": own_ids(os.getuid),
    "getresgid": own_ids(os.getgid),
    "setuid": (USER,),
    "setgid": (GROUP,),
    "setreuid setresuid": (-1, USER, -1),
    "setregid setresgid": (-1, GROUP, -1),
    "getgroups": succeeds([0, -1], 0),
    "capget": (CAPABILITIES, out("6I")),
    "capset": (CAPABILITIES, Struct("I20x", [0, 1])),
    "uname": (out("6s384x"),),
    "sysinfo": (out("104xI4x"),),
    "getrandom": (out("16x"), 16, [0, 1, 64]),
    "sched_yield": (),
    "getcpu": (out("4x"), 0),
    "sched_getaffinity": succeeds(ZERO_OR_NOBODY, [128, 1], out("128x")),
    "sched_setaffinity": (ZERO_OR_NOBODY, 8, Struct("q", [-1, 0])),
    "sched_getparam": [(ZERO_OR_NOBODY, out("i")), (0, 0)],
    "sched_setparam": (ZERO_OR_NOBODY, PRIORITY),
    "sched_getscheduler": (ZERO_OR_NOBODY,),
    "sched_setscheduler": (ZERO_OR_NOBODY, [0, 3, 1, 99], PRIORITY),
    "sched_get_priority_min sched_get_priority_max": ([0, 1, 2, 3, 99],),
    "sched_rr_get_interval": ([0, NOBODY, -1], out("16x")),
    "getpriority": succeeds([0, 9], ZERO_OR_NOBODY),
    "setpriority": ([0, 9], ZERO_OR_NOBODY, 19),
    "ioprio_get": succeeds([1, 9], ZERO_OR_NOBODY),
    "ioprio_set": ([1, 9], ZERO_OR_NOBODY, [2 << 13 | 7, 1 << 13]),
    "clock_gettime clock_getres": (CLOCK, out("16x")),
    "gettimeofday": (out("16x"), 0),
    "time times": succeeds(out("32x")),
    "adjtimex": succeeds(out("208x")),
    "clock_adjtime": succeeds([0, 1], out("208x")),
    "nanosleep": (SLEEP, 0),
    "clock_nanosleep": (CLOCK, [0, 1], SLEEP, 0),
    "alarm": lambda name: (call(name, 0) and None, call(name, 1000), call(name, 0))[1:],
    "getitimer": ([1, 2, 9], out("qq16x")),
    "setitimer": ([1, 2, 9], NEVER, out("qq16x")),
    "timer_create timer_settime timer_gettime timer_getoverrun timer_delete": use_a_timer,
    "timerfd_create": ([0, 1, 7, 99], CLOEXEC),
    "timerfd_settime": [(TIMER, [0, 1, 8], NEVER, out("qq16x")), (FILES, 0, out("32x"), 0)],
    "timerfd_gettime": ([TIMER, *FILES], out("qq16x")),
}
