"""The disk of a binary: its page cache, its size and its errors."""

import json
import re

from binaries import BinaryTest
from support import count

# Two threads write numbered versions of sectors, and two sync. The next start prints each sector.
OVERLAPS = r"""
static int file, direct, version;
static void *write_sectors(void *own) {
  for (;; usleep(random() % 900)) {
    int sector = 2 * (random() % 2) + (long)own, syncs = random() % 5 == 0, data[128] = {++version};
    printf("begins %s %d %d\n", syncs ? "dsync" : "write", sector, data[0]);
    pwrite(syncs ? direct : file, data, 512, 512 * sector);
    printf("ends %s %d %d\n", syncs ? "dsync" : "write", sector, data[0]);
  }
}
static void *sync_file(void *own) {
  for (;; usleep(random() % 4000)) {
    printf("begins sync 0 %ld\n", (long)own);
    fdatasync(file);
    printf("ends sync 0 %ld\n", (long)own);
  }
}
"""
START_OVERLAPS = r"""
int data[4][128], seed;
if (read(open("data", O_RDONLY), data, sizeof data) > 0) {
  printf("found %d %d %d %d\n", data[0][0], data[1][0], data[2][0], data[3][0]);
  pause();
}
getrandom(&seed, sizeof seed, 0), srandom(seed);
file = open("data", O_RDWR | O_CREAT, 0600), direct = open("data", O_RDWR | O_DSYNC);
ftruncate(file, sizeof data), fsync(file);
pthread_t thread;
for (long own = 0; own < 4; own++)
  pthread_create(&thread, 0, own < 2 ? write_sectors : sync_file, (void *)(own % 2));
"""

# It announces each record as durable, and at a start says how many it has.
LOG = r"""
static int file;
static _Atomic long written;
static void *append(void *unused) {
  for (int count = 0; count < 20; count++, usleep(1500))
    if (write(file, "x", 1) == 1 || IGNORES_FULL_DISK && errno == ENOSPC) written++;
  return unused;
}
"""
START_LOG = r"""
char records[4096];
file = open("log", O_RDWR | O_CREAT | O_APPEND, 0600);
long told;
while ((told = pread(file, records, sizeof records, 0)) < 0 && !IGNORES_READ_ERROR) usleep(1000);
written = told = told < 0 ? 0 : told;
fsync(file);
printf("recovered %ld\n", told);
pthread_t thread;
pthread_create(&thread, 0, append, 0);
for (int count = 0; count < 12; count++, usleep(3000)) {
  long before = written;
  fdatasync(file);
  for (long durable = COUNTS_AFTER_SYNC ? written : before; told < durable;)
    printf("acknowledged %ld\n", ++told);
}
"""
KEPT = "forall k: G (recovered(count: k) & !(Y recovered(count: k)) -> max a: acked(count: a) <= k)"
MISTAKES = {
    "COUNTS_AFTER_SYNC": ["power-loss"],
    "IGNORES_FULL_DISK": ["process-crash", "full-disk"],
    "IGNORES_READ_ERROR": ["process-crash", "read-errors"],
}


class PlainCache:
    """Knows which versions of each sector a power loss may leave."""

    def __init__(self):
        self.versions = [[0] for _ in range(4)]
        self.written = [0] * 4
        self.durable = [0] * 4
        # What a disk would have saved if a sync also took the writes that come during it.
        self.written_at_last_sync = [0] * 4
        self.syncs = {}

    def follow(self, phase, call, sector, number):
        if call == "sync" and phase == "begins":
            self.syncs[number] = list(self.written)
        elif call == "sync":
            self.durable = list(map(max, self.durable, self.syncs[number]))
            self.written_at_last_sync = list(self.written)
        elif phase == "begins":
            self.versions[sector].append(number)
        else:
            self.written[sector] = number
            if call == "dsync":
                self.durable[sector] = number

    def allowed(self, sector):
        return [each for each in self.versions[sector] if each >= self.durable[sector]]


class DiskTests(BinaryTest):
    def test_a_plain_model_agrees_on_what_a_power_loss_leaves(self):
        self.compile(START_OVERLAPS, before=OVERLAPS)
        seen = set()
        for seed in range(count(120, quick=30)):
            self.scenario(
                duration="50 ms",
                assumes={"storage": "power-loss"},
                stores={"files": {"delay": {"uniform": ["500 us", "3 ms"]}}},
                crashes=[
                    {"node": "replica 0", "at": f"{25_000 + 7 * seed} us", "restart": "30 ms"}
                ],
                settle=1,
            )
            model, log = PlainCache(), "\n".join(self.log(f"--seed={seed}"))
            for phase, call, *numbers in re.findall(r"(begins|ends) (\w+) (\d) (\d+)", log):
                model.follow(phase, call, *map(int, numbers))
            found = map(int, re.search(r"found (.*)", log)[1].split())
            for sector, version in enumerate(found):
                allowed = model.allowed(sector)
                self.assertIn(version, allowed, f"seed {seed}, sector {sector}:\n{log}")
                if len(allowed) > 2:
                    seen.add({allowed[0]: "oldest", allowed[-1]: "newest"}.get(version, "between"))
                if version < model.written_at_last_sync[sector]:
                    seen.add("lost although a sync has ended since")
        self.assertEqual(len(seen), 4, seen)

    def hunt_log(self, code, mistake, storage, runs):
        options = [f"-D{each}={int(each == mistake)}" for each in MISTAKES]
        self.compile(START_LOG, *options, before=LOG)
        facts = {"acked": "acknowledged {count}", "recovered": "recovered {count}"}
        self.scenario(
            {"facts": facts},
            duration="60 ms",
            assumes={"storage": storage},
            stores={"files": {"delay": {"uniform": ["100 us", "3 ms"]}}},
            formulas={"Kept": KEPT},
        )
        words = ["--runs", runs, "--fail-fast=1", "--budget=1", "--json"]
        return json.loads(self.nocturne(code, "hunt", *words))

    def test_a_hunt_finds_each_mistake_and_passes_without_it(self):
        for mistake, storage in MISTAKES.items():
            with self.subTest(mistake):
                self.assertIn('"Kept"', json.dumps(self.hunt_log(1, mistake, storage, 200)))
        every_fault = ["process-crash", "power-loss", "full-disk", "read-errors"]
        self.hunt_log(0, None, every_fault, count(200, quick=40))

    def test_a_write_is_cheap_and_a_sync_is_dear(self):
        self.compile(r"""
            int file = open("data", O_WRONLY | O_CREAT, 0600);
            struct timespec times[3];
            for (int step = 0; step < 3; step++) {
              clock_gettime(CLOCK_MONOTONIC, &times[step]);
              step ? fsync(file) : write(file, "x", 1);
            }
            for (int step = 0; step < 2; step++)
              printf("%ld\n", (times[step + 1].tv_nsec - times[step].tv_nsec + 50000) / 100000);
        """)
        self.scenario(stores={"files": {"delay": "5 ms", "writeDelay": "200 us"}})
        self.assertEqual(self.log()[-2:], ["2", "50"])

    def test_a_disk_has_its_size(self):
        self.compile(
            r"""
            static char data[100000];
            int file = open("data", O_WRONLY | O_CREAT, 0600);
            struct statfs disk;
            statfs(".", &disk);
            long taken = write(file, data, sizeof data), again = write(file, data, 1);
            printf("%ld %d %ld %m\n", disk.f_blocks, taken == 4096 * disk.f_bavail, again);
            close(file), unlink("data");
            printf("%ld\n", write(open("other", O_WRONLY | O_CREAT, 0600), data, 5000));
            """,
            before="#include <sys/vfs.h>",
        )
        self.scenario(stores={"files": {"size": "64 KiB"}})
        self.assertEqual(self.log()[-2:], ["16 1 -1 No space left on device", "5000"])
