#define _GNU_SOURCE
#include "platform.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#ifdef __APPLE__
#include <mach-o/dyld.h>
#else
#include <sched.h>
#include <sys/prctl.h>
#endif

extern char **environ;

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

void nocturne_limit_cpu_time(uint64_t microseconds) {
  struct itimerval timer = {.it_value = {microseconds / 1000000, microseconds % 1000000}};
  signal(SIGPROF, SIG_DFL);
  setitimer(ITIMER_PROF, &timer, NULL);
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

int nocturne_open_anonymous(void) {
  FILE *file = tmpfile();
  if (file == NULL) return -errno;
  int descriptor = dup(fileno(file)), code = errno;
  fclose(file);
  return descriptor >= 0 ? descriptor : -code;
}

int nocturne_open_new(const char *path) {
  int descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  return descriptor < 0 ? -errno : descriptor;
}

int nocturne_open_locked(const char *path) {
  int descriptor = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0666);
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

int nocturne_lock(int descriptor, int waits) {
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
  if (output >= 0) {
    code = posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0);
    if (code == 0) code = posix_spawn_file_actions_adddup2(&actions, output, 1);
    if (code == 0) code = posix_spawn_file_actions_adddup2(&actions, error, 2);
  }
  posix_spawnattr_t attributes;
  if (code == 0) code = posix_spawnattr_init(&attributes);
  if (code == 0) {
    // Dispatch threads block most signals, and the child would inherit that.
    sigset_t none;
    sigemptyset(&none);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK);
    code = posix_spawn(child, path, &actions, &attributes, arguments, environ);
    posix_spawnattr_destroy(&attributes);
  }
  posix_spawn_file_actions_destroy(&actions);
  return -code;
}

int nocturne_spawn_in_group(char *const arguments[], char *const environment[],
                            const int streams[3], pid_t group, pid_t *child) {
  posix_spawn_file_actions_t actions;
  posix_spawnattr_t attributes;
  sigset_t none;
  sigemptyset(&none);
  int code = posix_spawn_file_actions_init(&actions);
  if (code != 0) return -code;
  for (int i = 0; i < 3 && code == 0; i++) {
    code = posix_spawn_file_actions_adddup2(&actions, streams[i], i);
  }
  if (code == 0) code = posix_spawnattr_init(&attributes);
  if (code == 0) {
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setpgroup(&attributes, group);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETPGROUP);
    code = posix_spawnp(child, arguments[0], &actions, &attributes, arguments, environment);
    posix_spawnattr_destroy(&attributes);
  }
  posix_spawn_file_actions_destroy(&actions);
  return -code;
}

#ifdef __linux__
void nocturne_adopt_orphans(void) { prctl(PR_SET_CHILD_SUBREAPER, 1); }

static _Thread_local cpu_set_t own_processors;
static _Thread_local bool is_bound;

void nocturne_share_processor(pid_t child) {
  int current = sched_getcpu();
  if (is_bound || current < 0 || current >= CPU_SETSIZE) return;
  if (sched_getaffinity(0, sizeof own_processors, &own_processors) != 0) return;
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(current, &one);
  is_bound = sched_setaffinity(0, sizeof one, &one) == 0;
  if (is_bound) sched_setaffinity(child, sizeof one, &one);
}

void nocturne_release_processor(void) {
  if (is_bound) sched_setaffinity(0, sizeof own_processors, &own_processors);
  is_bound = false;
}
#else
void nocturne_adopt_orphans(void) {}
void nocturne_share_processor(pid_t child) { (void)child; }
void nocturne_release_processor(void) {}
#endif

void nocturne_set_nonblocking(int descriptor) { fcntl(descriptor, F_SETFL, O_NONBLOCK); }

int nocturne_pipe(int descriptors[2]) {
  // Children started by other threads must not hold the write end open.
#ifdef __linux__
  if (pipe2(descriptors, O_CLOEXEC) != 0) return -errno;
#else
  if (pipe(descriptors) != 0) return -errno;
  fcntl(descriptors[0], F_SETFD, FD_CLOEXEC);
  fcntl(descriptors[1], F_SETFD, FD_CLOEXEC);
#endif
  return 0;
}

struct thread {
  pthread_t id;
  void (*body)(void *);
  void *argument;
};

static void *run_thread(void *context) {
  struct thread *thread = context;
  // A handler for stack overflow cannot run at the overflowed end of the stack.
  char signal_stack[NOCTURNE_SIGNAL_STACK_BYTES];
  nocturne_set_signal_stack(signal_stack);
  thread->body(thread->argument);
  nocturne_set_signal_stack(NULL);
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

struct counter {
  atomic_uint number;
  atomic_uint sleepers;
  pthread_mutex_t mutex;
  pthread_cond_t changed;
};

void *nocturne_make_counter(void) {
  struct counter *counter = calloc(1, sizeof *counter);
  if (counter == NULL) return NULL;
  pthread_mutex_init(&counter->mutex, NULL);
  pthread_cond_init(&counter->changed, NULL);
  return counter;
}

void nocturne_free_counter(void *handle) {
  struct counter *counter = handle;
  pthread_mutex_destroy(&counter->mutex);
  pthread_cond_destroy(&counter->changed);
  free(counter);
}

void nocturne_increment_counter(void *handle) {
  struct counter *counter = handle;
  atomic_fetch_add(&counter->number, 1);
  // No wake-up is lost: a waiter increments `sleepers` before it reads the number again.
  if (atomic_load(&counter->sleepers) == 0) return;
  pthread_mutex_lock(&counter->mutex);
  pthread_mutex_unlock(&counter->mutex);
  pthread_cond_broadcast(&counter->changed);
}

unsigned nocturne_await_counter(void *handle, unsigned last) {
  struct counter *counter = handle;
  unsigned number = last;
  for (int spin = 0; spin < 1000; spin++) {
    number = atomic_load_explicit(&counter->number, memory_order_acquire);
    if (number != last) return number;
#ifdef __x86_64__
    __builtin_ia32_pause();
#endif
  }
  atomic_fetch_add(&counter->sleepers, 1);
  pthread_mutex_lock(&counter->mutex);
  while ((number = atomic_load(&counter->number)) == last) {
    pthread_cond_wait(&counter->changed, &counter->mutex);
  }
  pthread_mutex_unlock(&counter->mutex);
  atomic_fetch_sub(&counter->sleepers, 1);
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

static void *await_closing(void *argument) {
  struct pollfd request = {1, 0, 0};
  while (poll(&request, 1, -1) < 0 && errno == EINTR) {}
  _exit(0);
  return argument;
}

void nocturne_exit_when_output_closes(void) {
  pthread_t thread;
  if (isatty(1) == 0 && pthread_create(&thread, NULL, await_closing, NULL) == 0) pthread_detach(thread);
}

int nocturne_terminal_width(int descriptor) {
  struct winsize size;
  if (ioctl(descriptor, TIOCGWINSZ, &size) != 0) return 0;
  return size.ws_col;
}

void nocturne_exit(int code) { exit(code); }
