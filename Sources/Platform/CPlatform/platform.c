#define _GNU_SOURCE
#include "CPlatform.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#ifdef __APPLE__
#include <mach-o/dyld.h>
#else
#include <sched.h>
#endif

extern char **environ;

#ifdef NOCTURNE_X86_64_V3
// The rest of the program is built for such processors: an older one would stop it without a word.
__attribute__((constructor)) static void check_processor(void) {
  __builtin_cpu_init();
  if (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi2") && __builtin_cpu_supports("fma")) return;
  fputs("error: this build needs a processor with AVX2, BMI2 and FMA; build it on the machine that runs it\n", stderr);
  _exit(69);
}
#endif

int nocturne_exit_code(int status) {
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

static uint64_t microseconds(clockid_t clock) {
  struct timespec now;
  if (clock_gettime(clock, &now) != 0) return 0;
  return (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
}

uint64_t nocturne_cpu_time_us(void) { return microseconds(CLOCK_PROCESS_CPUTIME_ID); }

uint64_t nocturne_children_cpu_time_us(void) {
  struct rusage usage;
  if (getrusage(RUSAGE_CHILDREN, &usage) != 0) return 0;
  uint64_t seconds = (uint64_t)usage.ru_utime.tv_sec + (uint64_t)usage.ru_stime.tv_sec;
  return seconds * 1000000 + (uint64_t)usage.ru_utime.tv_usec + (uint64_t)usage.ru_stime.tv_usec;
}

uint64_t nocturne_peak_bytes(void) {
  struct rusage usage;
  if (getrusage(RUSAGE_SELF, &usage) != 0) return 0;
#ifdef __APPLE__
  return (uint64_t)usage.ru_maxrss;
#else
  return (uint64_t)usage.ru_maxrss * 1024;
#endif
}

uint64_t nocturne_monotonic_us(void) { return microseconds(CLOCK_MONOTONIC); }

int nocturne_executable_path(char *buffer, size_t capacity) {
#ifdef __APPLE__
  char raw[PATH_MAX];
  uint32_t size = sizeof raw;
  if (_NSGetExecutablePath(raw, &size) != 0) return -ENAMETOOLONG;
  char *resolved = realpath(raw, NULL);
  if (resolved == NULL) return -errno;
  size_t length = strlen(resolved);
  if (length < capacity) memcpy(buffer, resolved, length + 1);
  free(resolved);
  return length < capacity ? (int)length : -ENAMETOOLONG;
#else
  ssize_t length = readlink("/proc/self/exe", buffer, capacity);
  if (length < 0) return -errno;
  if ((size_t)length >= capacity) return -ENAMETOOLONG;
  buffer[length] = 0;
  return (int)length;
#endif
}

int nocturne_open_new(const char *path) {
  int descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  return descriptor < 0 ? -errno : descriptor;
}

int nocturne_open_held(const char *path) {
  int descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0666);
  if (descriptor < 0) return -errno;
  struct stat status;
  int code = 0;
  if (flock(descriptor, LOCK_EX | LOCK_NB) != 0 || fstat(descriptor, &status) != 0) {
    code = errno;
  } else if (status.st_nlink == 0) {
    code = EWOULDBLOCK;
  }
  if (code == 0) return descriptor;
  close(descriptor);
  return -code;
}

int nocturne_hold(int descriptor, int waits) {
  return flock(descriptor, LOCK_EX | (waits ? 0 : LOCK_NB)) == 0 ? 0 : -errno;
}

int nocturne_open_read(const char *path) {
  int descriptor = open(path, O_RDONLY | O_CLOEXEC);
  return descriptor < 0 ? -errno : descriptor;
}

int nocturne_exchange(const char *first, const char *second) {
#ifdef __APPLE__
  return renamex_np(first, second, RENAME_SWAP) == 0 ? 0 : -errno;
#elif defined(RENAME_EXCHANGE)
  return renameat2(AT_FDCWD, first, AT_FDCWD, second, RENAME_EXCHANGE) == 0 ? 0 : -errno;
#else
  (void)first, (void)second;
  return -ENOSYS;
#endif
}

int nocturne_spawn(const char *path, char *const arguments[], int output, int error, pid_t *child) {
  posix_spawn_file_actions_t actions;
  int code = posix_spawn_file_actions_init(&actions);
  if (code != 0) return -code;
  code = posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0);
  if (code == 0) code = posix_spawn_file_actions_adddup2(&actions, output, 1);
  if (code == 0) code = posix_spawn_file_actions_adddup2(&actions, error, 2);
  if (code == 0) code = posix_spawn(child, path, &actions, NULL, arguments, environ);
  posix_spawn_file_actions_destroy(&actions);
  return -code;
}

int nocturne_pipe(int descriptors[2]) {
  if (pipe(descriptors) != 0) return -errno;
  // Children started by other threads must not hold the write end open.
  fcntl(descriptors[0], F_SETFD, FD_CLOEXEC);
  fcntl(descriptors[1], F_SETFD, FD_CLOEXEC);
  return 0;
}

int nocturne_wait_readable(int first, int second) {
  struct pollfd waits[2] = {{first, POLLIN, 0}, {second, POLLIN, 0}};
  while (poll(waits, 2, -1) < 0) {
    if (errno != EINTR) return -errno;
  }
  return (waits[0].revents != 0 ? 1 : 0) | (waits[1].revents != 0 ? 2 : 0);
}

struct thread {
  pthread_t id;
  void (*body)(void *);
  void *argument;
};

static void *run_thread(void *context) {
  struct thread *thread = context;
  thread->body(thread->argument);
  return NULL;
}

int nocturne_start_thread(void (*body)(void *), void *argument, size_t stack_bytes, void **handle) {
  struct thread *thread = malloc(sizeof *thread);
  if (thread == NULL) return -ENOMEM;
  thread->body = body;
  thread->argument = argument;
  pthread_attr_t attributes;
  int code = pthread_attr_init(&attributes);
  if (code == 0) {
    code = pthread_attr_setstacksize(&attributes, stack_bytes);
    if (code == 0) code = pthread_create(&thread->id, &attributes, run_thread, thread);
    pthread_attr_destroy(&attributes);
  }
  if (code != 0) {
    free(thread);
    return -code;
  }
  *handle = thread;
  return 0;
}

void nocturne_join(void *handle) {
  struct thread *thread = handle;
  pthread_join(thread->id, NULL);
  free(thread);
}

struct turn {
  atomic_uint number;
  atomic_uint sleepers;
  pthread_mutex_t mutex;
  pthread_cond_t changed;
};

void *nocturne_make_turn(void) {
  struct turn *turn = calloc(1, sizeof *turn);
  if (turn == NULL) return NULL;
  pthread_mutex_init(&turn->mutex, NULL);
  pthread_cond_init(&turn->changed, NULL);
  return turn;
}

void nocturne_free_turn(void *handle) {
  struct turn *turn = handle;
  pthread_mutex_destroy(&turn->mutex);
  pthread_cond_destroy(&turn->changed);
  free(turn);
}

void nocturne_next_turn(void *handle) {
  struct turn *turn = handle;
  atomic_fetch_add(&turn->number, 1);
  // Whoever goes to sleep says so first, and then looks at the number once more.
  if (atomic_load(&turn->sleepers) == 0) return;
  pthread_mutex_lock(&turn->mutex);
  pthread_mutex_unlock(&turn->mutex);
  pthread_cond_broadcast(&turn->changed);
}

unsigned nocturne_await_turn(void *handle, unsigned last) {
  struct turn *turn = handle;
  unsigned number = last;
  for (int look = 0; look < 1000; look++) {
    number = atomic_load_explicit(&turn->number, memory_order_acquire);
    if (number != last) return number;
#ifdef __x86_64__
    __builtin_ia32_pause();
#endif
  }
  atomic_fetch_add(&turn->sleepers, 1);
  pthread_mutex_lock(&turn->mutex);
  while ((number = atomic_load(&turn->number)) == last) {
    pthread_cond_wait(&turn->changed, &turn->mutex);
  }
  pthread_mutex_unlock(&turn->mutex);
  atomic_fetch_sub(&turn->sleepers, 1);
  return number;
}

int nocturne_processors(void) {
#ifndef __APPLE__
  cpu_set_t allowed;
  if (sched_getaffinity(0, sizeof allowed, &allowed) == 0) return CPU_COUNT(&allowed);
#endif
  long online = sysconf(_SC_NPROCESSORS_ONLN);
  return online < 1 ? 1 : (int)online;
}

// When the first signal came, in microseconds; 0 before.
static _Atomic uint64_t interrupted = 0;

// `timeout` sends the same signal twice, to the process and to its group: what comes within a tenth of a second is one.
static void note_interrupt(int signal) {
  int error = errno;
  uint64_t now = microseconds(CLOCK_MONOTONIC), first = 0;
  if (!atomic_compare_exchange_strong(&interrupted, &first, now) && now - first > 100000) {
    struct sigaction action;
    memset(&action, 0, sizeof action);
    action.sa_handler = SIG_DFL;
    sigaction(signal, &action, NULL);
    kill(getpid(), signal);
  }
  nocturne_allow_time();
  errno = error;
}

// What waits for input, or has no place to look at the flag, does not end by itself.
static void end_late(int signal) {
  static const char text[] = "interrupted before the end\n";
  (void)signal;
  ssize_t written = write(2, text, sizeof text - 1);
  (void)written;
  _exit(2);
}

void nocturne_allow_time(void) {
  if (atomic_load(&interrupted) == 0) return;
  struct itimerval time = {{0, 0}, {1, 700000}};
  setitimer(ITIMER_REAL, &time, NULL);
}

void nocturne_catch_interrupt(void) {
  struct sigaction action;
  memset(&action, 0, sizeof action);
  action.sa_handler = note_interrupt;
  action.sa_flags = SA_RESTART;
  sigemptyset(&action.sa_mask);
  sigaction(SIGINT, &action, NULL);
  sigaction(SIGTERM, &action, NULL);
  action.sa_handler = end_late;
  sigaction(SIGALRM, &action, NULL);
}

static void *await_closing(void *argument) {
  struct pollfd request = {1, 0, 0};
  while (poll(&request, 1, -1) < 0 && errno == EINTR) {}
  _exit(0);
  return argument;
}

void nocturne_end_with_reader(void) {
  pthread_t thread;
  if (isatty(1) == 0 && pthread_create(&thread, NULL, await_closing, NULL) == 0) pthread_detach(thread);
}

int nocturne_interrupted(void) { return atomic_load(&interrupted) != 0; }

int nocturne_is_terminal(int descriptor) { return isatty(descriptor); }

int nocturne_terminal_width(int descriptor) {
  struct winsize size;
  if (ioctl(descriptor, TIOCGWINSZ, &size) != 0) return 0;
  return size.ws_col;
}

void nocturne_exit(int code) { exit(code); }
