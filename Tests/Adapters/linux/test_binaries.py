"""What `--binary` promises: isolation, repetition, and the explanation of failures."""

import os
import re
import shutil
import signal
import subprocess
import sys
import threading
import time
import unittest
from pathlib import Path

from binaries import BinaryTest
from support import ROOT, count
from test_end_to_end import PROGRAM

# Prints what could differ between two runs, two users or two processors.
SURROUNDINGS = r"""
unsigned a, b, c, d; unsigned long number; struct stat status; struct timeval now;
for (int leaf = 0; leaf < 8; leaf++) {
  __cpuid_count(leaf, 0, a, b, c, d); printf("%x %x %x %x\n", a, b, c, d);
}
getrandom(&number, 8, 0); stat(words[0], &status); gettimeofday(&now, 0);
printf("%lx %llu %p %p %s\n", number, __rdtsc(), malloc(1), &a, words[0]);
printf("%d %d %lu %ld %ld %ld\n", getuid(), status.st_uid, status.st_ino, status.st_mtime,
  now.tv_usec, *(long *)getauxval(AT_RANDOM));
printf("year %ld\n", 1970 + time(0) / 31556952);
if (!fork()) execl("/bin/sh", "sh", "-c",
  "ls -l /usr/bin/sh /proc/self/fd; cat /proc/self/maps; id", NULL);
"""
# The arguments are mostly invalid. The program's code and stack must survive, so that it can go on.
RANDOM_CALLS = r"""
char *page = mmap((void *)0x10000000, 8192, 3, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
long values[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 16, 64, 4096, -1, -100, 1L << 31, 1L << 47,
  ~(1L << 63), 1L << 63, (long)page, (long)page + 8, (long)page + 8190, (long)".", (long)"file",
  (long)"/usr", (long)"/proc/self/maps"};
int skipped[] = {SYS_clone, SYS_fork, SYS_vfork, SYS_kill, SYS_munmap, SYS_mremap, SYS_mmap,
  SYS_sync, SYS_syncfs};
for (int round = 0; round < atoi(words[1]); round++) {
  int child = fork(), pair[2];
  if (child) { usleep(2000); kill(child, SIGKILL); waitpid(child, 0, 0); continue; }
  srand(round); close(1); close(2);
  open("file", O_RDWR | O_CREAT, 0600); socket(AF_INET, SOCK_NONBLOCK | (1 + round % 2), 0);
  socketpair(AF_UNIX, SOCK_NONBLOCK | (1 + round / 2 % 2), 0, pair); syscall(SYS_epoll_create1, 0);
  socket(round % 3 ? AF_UNIX : AF_NETLINK, SOCK_NONBLOCK | SOCK_DGRAM, 0); open(".", O_RDONLY);
  syscall(SYS_timerfd_create, 1, O_NONBLOCK);
  for (int index = 0; index < 400; index++) {
    long number = rand() % 335, own[6];
    for (int each = 0; each < 9; each++) if (number == skipped[each]) number = SYS_fcntl;
    for (int each = 0; each < 38; each++)
      (each < 6 ? own + each : (long *)page + each - 6)[0] = values[rand() % (rand() % 2 ? 9 : 25)];
    syscall(number, own[0], own[1], own[2], own[3], own[4], own[5]);
  }
  _exit(0);
}
puts("done");
"""


class IsolationTests(BinaryTest):
    def test_only_the_named_real_files_can_be_read_and_none_be_changed(self):
        shown, secret = self.folder / "shown", self.folder / "secret"
        shown.mkdir()
        secret.write_text("secret")
        (shown / "file").write_text("public")
        (shown / "link").symlink_to(secret)
        paths = [f"{shown}/file", f"{shown}/link", f"{shown}/../secret", f"/usr/..{secret}"]
        paths += [f"/proc/self/root{secret}", "/proc/1/environ", "/etc/os-release"]
        self.compile("""
            for (int index = 1; index < count; index++) {
              char text[9] = "nothing";
              read(open(words[index], O_RDONLY), text, 8);
              printf("%s %d %d\\n", text, open(words[index], O_WRONLY) > 0, unlink(words[index]));
            }""")
        self.scenario({"args": paths})
        self.assertEqual(self.log("--real=shown")[1:], ["publicg 0 -1"] + ["nothing 0 -1"] * 6)
        self.assertIn("each node has its own", self.answer(65, "run", "--real=/proc/self"))

    def test_a_run_depends_on_neither_the_user_nor_the_place(self):
        self.compile(SURROUNDINGS)
        self.scenario({"count": 2})
        first = self.log()
        self.assertIn("year 2030", first)
        self.assertEqual(len({line for line in first if "/program/server" in line}), 2)
        self.assertNotEqual(first, self.log("--seed=2"))
        (other := self.folder / "elsewhere").mkdir()
        self.assertEqual(first, self.log(binary=shutil.copy(self.folder / "server", other)))
        if os.getuid() == 0:
            self.folder.chmod(0o777)
            command = [
                shutil.copy(PROGRAM, other),
                "replay",
                "s.yaml",
                "--binary=s=./server",
                "--trace=log",
            ]
            done = subprocess.run(
                command, cwd=self.folder, user=65534, capture_output=True, text=True, check=False
            )
            self.assertEqual(done.stdout, self.nocturne(0, "replay", "--trace=log"), done.stderr)

    @unittest.skipUnless(
        "cpuid_fault" in Path("/proc/cpuinfo").read_text(), "cpuid cannot fault here"
    )
    def test_trapped_and_patched_cpuid_agree(self):
        self.compile(r"""
            void *code = mmap(0, 4096, 7, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
            memcpy(code, "\x53\x89\xf8\x31\xc9\x0f\xa2\x89\xc8\x5b\xc3", 11);
            unsigned a, b, c, d;
            __cpuid_count(1, 0, a, b, c, d);
            printf("%x\n%x\n", c, ((unsigned (*)(int))code)(1));""")
        self.scenario()
        self.assertEqual(*self.log()[1:])

    def test_rdrand_is_hidden_repeats_and_is_named(self):
        self.scenario()
        for options in (["-O2"], ["-static"]):
            body = """unsigned long long n; _rdrand64_step(&n);
                printf("%d %llu\\n", !!__builtin_cpu_supports("avx512f"), n);"""
            self.compile(body, "-mrdrnd", *options)
            self.assertRegex(self.log()[1], r"^0 \d{9}")
            self.assertIn("the instruction rdrand", self.answer(0, "run", "--verify"))

    def test_no_arguments_end_the_kernel(self):
        self.compile(RANDOM_CALLS)
        self.scenario({"args": [str(count(5000, quick=300))]}, duration="1 min")
        self.assertIn("done", self.log(code=1))  # Some calls make their own process crash.

    def test_no_process_outlives_the_command(self):
        self.compile("fork(); fork();")
        self.scenario(
            {"count": 3}, crashes=[{"node": "replica 0", "at": "100 ms", "restart": "200 ms"}]
        )
        # This parent adopts the orphans, and says whether there are any.
        script = """
import ctypes, os, subprocess, sys
ctypes.CDLL(None).prctl(36, 1, 0, 0, 0)
subprocess.run(sys.argv[1:], check=True)
try: print("left", os.waitpid(-1, os.WNOHANG))
except ChildProcessError: print("none is left")"""
        words = [PROGRAM, "run", "s.yaml", "--binary=s=./server", "--seeds=1..4"]
        self.assertIn("none is left", self.expect(0, sys.executable, "-c", script, *words))

    def test_a_machine_without_ptrace_is_refused(self):
        self.compile("")
        self.scenario()
        words = [
            "strace",
            "-fo/dev/null",
            "-eptrace",
            PROGRAM,
            "run",
            "s.yaml",
            "--binary=s=./server",
        ]
        self.assertIn("does not allow ptrace", self.expect(65, *words))


class MachineTests(BinaryTest):
    def kill_at(self, times):
        """Writes a scenario with a slow disk, and a crash of the process at each millisecond."""
        crashes = [
            {"node": "replica 0", "at": f"{at} ms", "restart": f"{at + 1} ms"} for at in times
        ]
        stores = {"files": {"delay": "2 ms"}}
        self.scenario(
            crashes=crashes, stores=stores, assumes={"storage": "process-crash"}, unsafe=True
        )

    def test_a_mapped_store_that_was_announced_survives_any_process_crash(self):
        self.compile("""
            int file = open("count", O_RDWR | O_CREAT, 0600);
            ftruncate(file, 8192);
            int *last = mmap(0, 8192, PROT_READ, MAP_SHARED, file, 0);
            close(file);
            mprotect(last, 8192, PROT_READ | PROT_WRITE);
            printf("finds %d\\n", last[1500]);
            for (int n = last[1500]; n < 900; usleep(300))
              printf("has %d\\n", last[1500] = ++n);""")
        self.kill_at(range(20, 400, 21))
        announced, starts = 0, 0
        for word, number in re.findall(r"(finds|has) (\d+)", " ".join(self.log())):
            self.assertIn(int(number) - announced, (0,) if word == "finds" else (1,))
            announced, starts = int(number), starts + (word == "finds")
        self.assertGreater(min(announced, starts), 10)

    def test_a_process_crash_keeps_the_order_of_mapped_stores_and_a_stale_socket(self):
        self.compile("""
            int file = open("log", O_RDWR | O_CREAT, 0600);
            ftruncate(file, 5 * 4096);
            int *log = mmap(0, 5 * 4096, 3, MAP_SHARED, file, 0);
            struct sockaddr name = {AF_UNIX, "socket"}; struct stat status;
            if (log[0] != log[4096]) abort();
            if (log[0] && (stat("socket", &status) || !S_ISSOCK(status.st_mode))) abort();
            if (!log[0]) bind(socket(AF_UNIX, SOCK_STREAM, 0), &name, sizeof name);
            for (;; usleep(7000)) { log[4096]++; log[0]++; }""")
        self.kill_at(range(50, 600, 31))
        self.nocturne(0, "run")

    def test_a_thread_that_keeps_storing_does_not_delay_the_calls_of_another(self):
        before = "void *store(int *page) { for (;; usleep(100)) ++*page; }"
        self.compile(
            """
            int file = open("log", O_RDWR | O_CREAT, 0600); pthread_t thread;
            ftruncate(file, 4096);
            pthread_create(&thread, 0, store, mmap(0, 4096, 3, MAP_SHARED, file, 0));
            usleep(50000); fsync(file); puts("synced");""",
            before=before,
        )
        self.scenario(duration="80 ms", stores={"files": {"delay": "2 ms"}})
        self.assertIn("synced", self.log())

    def test_a_hunt_crashes_between_two_mapped_stores(self):
        self.compile("""
            int file = open("log", O_RDWR | O_CREAT, 0600); ftruncate(file, 8192);
            int *log = mmap(0, 8192, 3, MAP_SHARED, file, 0);
            if (log[0] != log[1024]) abort();
            for (;; usleep(9000)) { log[0]++; getppid(); log[1024]++; }""")
        self.scenario({"count": 3}, duration="300 ms", assumes={"storage": "process-crash"})
        self.assertIn("SIGABRT", self.answer(1, "hunt", "--runs=60", "--fail-fast=1", "--budget=1"))

    def test_a_mapped_store_survives_an_abort(self):
        self.compile("""
            int file = open("log", O_RDWR | O_CREAT, 0600); ftruncate(file, 4096);
            int *log = mmap(0, 4096, 3, MAP_SHARED, file, 0);
            printf("finds %d\\n", *log);
            if (!*log) { *log = 1; usleep(10); *log = 2; abort(); }""")
        self.kill_at([50])
        self.assertIn("finds 2", self.log(code=1))

    def test_binding_a_socket_saves_no_other_name(self):
        self.compile("""
            if (time(0) % 10 && access("data", F_OK)) abort();
            struct sockaddr name = {AF_UNIX, "socket"};
            creat("data", 0600); bind(socket(AF_UNIX, SOCK_STREAM, 0), &name, sizeof name);""")
        crashes = [{"node": "replica 0", "at": "300 ms", "restart": "1500 ms"}]
        self.scenario(crashes=crashes, duration="2 s", unsafe=True)
        self.assertIn("SIGABRT", self.answer(1, "run", "--seeds=1..12"))

    def test_msync_saves_only_its_range(self):
        self.compile("""
            int file = open("log", O_RDWR | O_CREAT, 0600);
            ftruncate(file, 8192); fsync(file);
            int *log = mmap(0, 8192, 3, MAP_SHARED, file, 0);
            if (log[1024] && !log[0]) abort();
            log[0] = 1; msync(log + atoi(words[1]), 4, MS_SYNC);
            log[1024] = 1; msync(log + 1024, 4, MS_SYNC);""")
        crashes = [{"node": "replica 0", "at": "300 ms", "restart": "400 ms"}]
        for start, code in (("0", 0), ("1024", 1)):
            self.scenario({"args": [start]}, crashes=crashes, unsafe=True)
            self.nocturne(code, "run", "--seeds=1..12")

    def test_after_a_failed_msync_only_a_new_store_reaches_the_disk(self):
        self.compile("""
            int file = open("log", O_RDWR | O_CREAT, 0600), is_back = !access("done", F_OK);
            ftruncate(file, 4096); fsync(file);
            volatile int *log = mmap(0, 4096, 3, MAP_SHARED, file, 0);
            if (is_back && !log[0]) abort();
            if (is_back) pause();
            log[0] = 1; usleep(100000);
            if (!msync((void *)log, 4, MS_SYNC)) pause();
            usleep(100000);
            if (!strcmp(words[1], "store")) log[0] = 1;
            if (!strcmp(words[1], "load") && !log[0]) pause();
            if (!strcmp(words[1], "read")) pread(file, (void *)log, 4, 0);
            if (!strcmp(words[1], "child") && !fork()) { log[0] = 1; _exit(0); }
            usleep(1000); msync((void *)log, 4, MS_SYNC);
            fsync(creat("done", 0600));""")
        fields = {
            "assumes": {"storage": ["power-loss", "io-errors"]},
            "stores": {
                "files": {"faults": [{"kind": "unavailable", "from": "90 ms", "until": "150 ms"}]}
            },
            "crashes": [{"node": "replica 0", "at": "400 ms", "restart": "500 ms"}],
            "unsafe": True,
        }
        for repair, code in (("store", 0), ("read", 0), ("child", 0), ("load", 1)):
            self.scenario({"args": [repair]}, **fields)
            text = " ".join(self.answer(code, "run", "--seeds=1..20").split())
            self.assertIn("crashes between mapped stores that no system call separates", text)

    def test_the_digest_covers_the_log(self):
        self.compile("puts(words[1]);")
        digests = set()
        for word in "ab":
            self.scenario({"args": [word]})
            digests.add(re.search(r"digest: \w+", self.answer(0, "replay"))[0])
        self.assertEqual(len(digests), 2)

    def test_a_program_prints_what_it_prints_on_linux(self):
        before = """
            pthread_mutex_t mutex; volatile int is_late; int there[2], back[2];
            void *keep(void *none) { pthread_mutex_lock(&mutex); }
            void *echo(void *none) {
              for (char byte; read(there[0], &byte, 1) == 1;) write(back[1], &byte, 1);
            }
            void note(int number) { is_late = 1; }"""
        self.compile(
            r"""
            pthread_t thread; pthread_mutexattr_t kind; pthread_mutexattr_init(&kind);
            pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
            pthread_mutex_init(&mutex, &kind);
            pthread_create(&thread, 0, keep, 0); pthread_join(thread, 0);
            printf("is %d\n", pthread_mutex_lock(&mutex));
            long start = clock(); usleep(300000); printf("is %d\n", clock() - start < 100000);
            pipe(there); pipe(back); pthread_create(&thread, 0, echo, 0); signal(SIGALRM, note);
            ualarm(9000, 0);
            for (char byte; !is_late; read(back[0], &byte, 1)) write(there[1], &byte, 1);
            struct iovec piece = {"abc", 3};
            printf("is %ld\n", pwritev2(creat("file", 0600), &piece, 1, 0, RWF_DSYNC));
            int held = open("file", O_RDWR), other = open("file", O_RDWR);
            flock(held, 2); void *page = mmap(0, 3, 1, MAP_SHARED, held, 0); close(held);
            printf("is %d", flock(other, 6)); munmap(page, 3); printf(" %d\n", flock(other, 6));
            char link[99], text[99]; int plain = memfd_create("", 0);
            sprintf(link, "/proc/self/fd/%d", plain); write(plain, "abc", 3);
            printf("is %d %d\n", readlink(link, text, 99) > 0, read(open(link, 0), text, 99));
            struct sockaddr name = {AF_UNIX, "socket"};
            bind(socket(AF_UNIX, SOCK_STREAM, 0), &name, sizeof name);
            DIR *folder = opendir(".");
            for (struct dirent *each; each = readdir(folder);)
              if (!strcmp(each->d_name, "socket")) printf("is %d\n", each->d_type);
            fflush(stdout);
            system("echo is piped | cat /dev/stdin; echo is $(echo caught >/dev/stdout)");
            exit(0);""",
            before=before,
        )
        self.scenario({"exitCodes": [0]})
        found = [line for line in self.log() if line.startswith("is ")]
        self.assertEqual(found, self.printed(0, "./server").splitlines())

    def test_facts_come_from_the_patterns_and_a_script_is_a_program(self):
        (self.folder / "server").write_text('#!/bin/sh\necho "leads in term $1"; exec sleep 9\n')
        (self.folder / "server").chmod(0o755)
        role = {"count": 2, "args": ["{index}"], "facts": {"leads": "leads in term {term}"}}
        self.scenario(
            role, formulas={"One": "forall t: G (count r: leads(replica: r, term: t) <= 1)"}
        )
        self.nocturne(0, "run", "--out=out")
        self.assertIn(
            "PASSED",
            self.answer(0, "replay", file=next(self.folder.glob("out/**/record.bin")).parent),
        )
        self.assertIn("One is violated", self.answer(1, "run", "--set=roles.s.args=[7]"))
        self.assertIn("'other' has no program", self.answer(65, "run", "--set=roles.other.count=1"))

    def test_a_plain_build_of_bft_is_safe_with_one_twin_and_forks_with_two(self):
        shutil.copytree(ROOT / "Sources/Servers/bft", self.folder, dirs_exist_ok=True)
        self.printed(0, "go", "build", "-o", "node", "./server")
        self.printed(0, "./node", "init", "-n", "4", "-seed", "1", "keys")
        self.printed(0, PROGRAM, "build", "./client", "--out", "app")
        words = [PROGRAM, "run", "bft", "--node=./app", "--binary=node=./node", "--disks=keys"]
        words += ["--set=properties=[Agreement]", "--seed=1"]
        for code, twins, more in [(0, "0", "--verify"), (1, "0..1", "--set=unsafe=true")]:
            attack = f"--set=byzantine=[{{nodes: replicas {twins}, behaviours: [twins]}}]"
            split = f"--set=partitions=[{{sides: [[replicas 0..2], [twins {twins}, replica 3]]}}]"
            self.assertEqual(
                "Agreement is violated" in self.expect(code, *words, attack, split, more), code
            )


class FailureTests(BinaryTest):
    def bug(self, runs="--runs=6"):
        """The signatures of a short hunt's bugs."""
        text = self.nocturne(1, "hunt", runs, "--budget=1", "--json")
        return sorted(set(re.findall(r'"signature": ?"(.*?)"', text)))

    def test_a_crash_has_the_frames_of_its_cause_and_not_of_its_handler(self):
        before = """
            void report(int number) { puts("crashed"); signal(number, SIG_DFL); raise(number); }
            __attribute__((noinline)) void append(int *volatile log) { *log = 1; }
            void *work(void *log) { append(log); return "done"; }"""
        self.scenario()
        for options in (["-O2"], ["-static"]):
            body = "pthread_t thread; signal(SIGSEGV, report); pthread_create(&thread, 0, work, 0);"
            self.compile(body, *options, before=before)
            self.assertRegex(
                " ".join(self.bug()), r"^SIGSEGV in append \(\+0x\w+\) < work \(call\)$"
            )

    def test_one_mistake_is_one_bug_and_two_are_two(self):
        before = """
            int odd(int n); int even(int n) { return odd(n + 1) + 1; }
            int odd(int n) { return even(n + 1) + 1; }
            void die(char *text) { puts(text); abort(); } void c(char *t) { die(t); }
            void b(char *t) { c(t); }
            int coin(void) { unsigned char byte; getrandom(&byte, 1, 0); return byte; }"""
        self.scenario()
        for body, expected in [
            (
                "alloca(16 * coin()); even(0);",
                ["SIGSEGV in even (stack overflow) < odd (stack overflow)"],
            ),
            (
                'b(coin() % 2 ? "fatal: no log" : "fatal: no term");',
                ["no log in die", "no term in die"],
            ),
            (
                'puts(coin() % 2 ? "cannot reach" : "it failed"); *(int *)0 = 1;',
                ["SIGSEGV in main"],
            ),
            ('if (!fork()) b("x"); wait(0); exit(134);', ["SIGABRT in die"]),
            (
                """char name[] = "/tmp/XXXXXX"; mkstemp(name);
                printf("cannot use %s\\n", name); exit(1);""",
                ["cannot use in main"],
            ),
        ]:
            self.compile(body, before=before)
            found = self.bug("--runs=12")
            self.assertEqual(len(found), len(expected), found)
            for signature, part in zip(found, expected):
                self.assertIn(part, signature)

    def test_an_exit_has_its_error_line_without_numbers(self):
        self.compile(r"""
            struct timeval now; gettimeofday(&now, 0);
            printf("%ld Error: the journal is empty\nUsage:\n  server [flags]\n", now.tv_usec);
            exit(1);""")
        self.scenario()
        self.assertRegex(
            " ".join(self.bug()), r"^exit code 1: Error: the journal is empty in main \S+$"
        )

    def test_a_lack_is_named_only_if_it_can_be_the_cause(self):
        self.scenario()
        for is_cause, body in [
            (True, "if (socket(AF_INET6, SOCK_STREAM, 0) < 0) abort();"),
            (
                True,
                'socket(AF_INET6, SOCK_STREAM, 0); usleep(9); perror("cannot listen"); exit(1);',
            ),
            (False, 'socket(AF_INET6, SOCK_STREAM, 0); mkdir("data", 0); abort();'),
            (False, 'open("/proc/diskstats", 0); open("log", 0); perror("cannot open"); exit(1);'),
        ]:
            self.compile(body)
            self.assertEqual("which its machine lacks" in self.answer(1, "run"), is_cause, body)

    def test_a_spin_is_named_and_is_no_bug(self):
        before = """
            volatile long flag, turns;
            void *release(void *none) { usleep(5000); flag = 1; }
            void await_flag(void) { while (!flag); }
            void count_turns(void) { while (!flag) turns++; }"""
        start = "pthread_t thread; pthread_create(&thread, 0, release, 0);"
        self.scenario()
        self.compile(start + 'await_flag(); puts("goes on");', before=before)
        self.assertIn("goes on", self.log())
        self.assertIn("await_flag < main", self.answer(0, "run", "--verify"))
        for body, name in [
            ("await_flag();", "await_flag"),
            (start + "count_turns();", "count_turns"),
        ]:
            self.compile(body, before=before)
            self.assertIn(f"busy loop in {name} < main", self.answer(2, "run", "--node-timeout=1s"))

    def test_a_saved_failure_says_if_its_files_have_changed(self):
        self.compile("abort();")
        self.scenario()
        self.nocturne(1, "hunt", "--runs=1", "--budget=1", "--out=out")
        saved = sorted((self.folder / "out/t/hunt").glob("*.yaml"))
        for file in saved:
            self.assertRegex(file.read_text(), r"(?s)loaded:.*/program/server.*libc\.so")
            self.assertNotIn("another build", self.answer(1, "replay", file=file))
        self.compile("getpid(); abort();")
        self.assertIn("another build of /program/server,", self.answer(1, "replay", file=saved[0]))

    def test_a_child_or_a_thread_that_fails_is_a_panic_and_the_node_goes_on(self):
        java = r"Exception in thread \"a\" Bad\n\tat java.base/A.b(A.java:1)\n\tat C.d(C.java:2)"
        rust = r"thread 'a' panicked at src/b.rs:7:1:\nno key"
        cases = {
            "if (!fork()) work();": "its child server was killed by SIGSEGV in work < main",
            f'puts("{rust}");': "in main: thread 'a' panicked at src/b.rs:7:1: no key",
            "signal(SIGSEGV, _exit); if (!fork()) work();": "its child server exited with code 11",
            f'dup2(creat("log", 0600), 2); dprintf(2, "{rust}\\n");': "b.rs:7:1: no key",
            f'puts("{java}");': 'a thread has failed: Exception in thread "a" Bad',
        }
        self.scenario()
        for body, text in cases.items():
            self.compile(
                body + 'usleep(9000); puts("goes on");', before="work() { *(int *)0 = 1; }"
            )
            self.assertIn(text, self.answer(1, "run"))
            self.assertIn("goes on", self.log("--until=99", code=1))

    def test_an_allowed_exit_hides_no_panic(self):
        self.compile("""puts("thread 'main' panicked at a.rs:1:1:\\nno key"); exit(1);""")
        self.scenario({"exitCodes": [1]})
        self.assertIn("a thread has failed", self.answer(1, "run"))

    def test_ctrl_c_in_gdb_stops_a_loop_and_not_the_command(self):
        self.compile('usleep(1000); for (volatile long n = 0; ++n;) if (n == 99) puts("loops");')
        self.scenario()
        words = [PROGRAM, "replay", "s.yaml", "--binary=s=./server", "--gdb", "--until=1"]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        with subprocess.Popen(
            words, cwd=self.folder, text=True, start_new_session=True, **pipes
        ) as command:
            command.stdin.write("break puts\ncontinue\ncontinue\nset var n = -2\ndetach\n")
            command.stdin.close()
            watchdog = threading.Timer(60, command.kill)
            watchdog.start()
            self.addCleanup(watchdog.cancel)
            for line in command.stdout:
                if "Breakpoint 1," in line:
                    break
            time.sleep(1)
            os.killpg(command.pid, signal.SIGINT)
            text = command.stdout.read()
        self.assertRegex(text, "(?s)received signal SIGINT.*digest: ")

    def test_gdb_stops_at_a_failure_and_a_breakpoint_changes_nothing(self):
        before = """
            int total;
            void *add(void *step) {
              for (;; usleep(1000)) if ((total += (long)step) > 99) abort();
            }"""
        self.compile("pthread_t thread; pthread_create(&thread, 0, add, 1); add(2);", before=before)
        self.scenario()
        digest = re.search(r"digest: \w+", self.answer(1, "replay"))[0]
        text = self.answer(1, "replay", "--gdb", input="bt\nprint total > 99\nmonitor core core\n")
        self.assertRegex(text, r"in add \(step=.* at server.c:\d+ .*\$1 = 1")
        self.assertIn(digest, text)
        core = self.expect(
            0, "gdb", "-batch", "-ex=thread apply all bt", "-ex=p total > 99", "server", "core"
        )
        self.assertEqual((core.count(" in add (step="), "$1 = 1" in core), (2, True), core)
        commands = "break usleep\ncontinue\nstepi 300\nup\nfinish\ncontinue\ndelete\ncontinue\nbt\n"
        text = self.answer(1, "replay", "--gdb", "--until=4", input=commands)
        self.assertRegex(text, "hit Breakpoint 1.*hit Breakpoint 1.*SIGABRT")
        self.assertIn(digest, text)
