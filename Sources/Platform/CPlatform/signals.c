#define _GNU_SOURCE
#include "platform.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/prctl.h>
#endif
#ifdef __GLIBC__
#include <execinfo.h>
#endif

// MARK: Interrupts

static _Atomic uint64_t interrupted_at_us;
static _Atomic int interrupt_signal;
static _Atomic pid_t worker;

// `timeout` signals both the process and its group, so signals within 0.1 s count as one. A worker
// may get Ctrl-C both directly and forwarded, so the forwarded SIGUSR1 never counts as a second.
static void on_interrupt(int number) {
  int error = errno;
  uint64_t now = nocturne_monotonic_us(), first = 0;
  interrupt_signal = number;
  if (!atomic_compare_exchange_strong(&interrupted_at_us, &first, now) && now > first + 100000 &&
      number != SIGUSR1) {
    signal(number, SIG_DFL);
    kill(getpid(), number);
  }
  if (worker > 0) {
    kill(worker, SIGUSR1);
  } else {
    nocturne_extend_grace_period();
  }
  errno = error;
}

// A busy machine may need long to write the report, so only a stuck process is ended.
static _Atomic int grace_seconds;

static void on_grace_second(int number) {
  static const char waiting[] = "finishing the report; press Ctrl-C again to stop at once\n";
  static const char text[] = "interrupted before the end\n";
  (void)number;
  if (++grace_seconds == 2) (void)!write(2, waiting, sizeof waiting - 1);
  if (grace_seconds < 60) return;
  (void)!write(2, text, sizeof text - 1);
  _exit(2);
}

void nocturne_extend_grace_period(void) {
  struct itimerval time = {{1, 0}, {1, 0}};
  if (grace_seconds > 2) grace_seconds = 2;
  if (interrupt_signal != 0) setitimer(ITIMER_REAL, &time, NULL);
}

void nocturne_catch_interrupt(void) {
  struct sigaction action = {.sa_handler = on_grace_second, .sa_flags = SA_RESTART};
  sigaction(SIGALRM, &action, NULL);
  action.sa_handler = on_interrupt;
  sigaction(SIGINT, &action, NULL);
  sigaction(SIGTERM, &action, NULL);
  sigaction(SIGUSR1, &action, NULL);
}

void nocturne_forward_interrupts(pid_t process) {
  worker = process;
  nocturne_catch_interrupt();
}

int nocturne_interrupted(void) { return interrupt_signal; }

// MARK: Traps

static _Thread_local const char *volatile trap_label;
static struct sigaction previous_actions[NSIG];
static int trap_pipe = -1;
static bool wants_backtrace = true, wants_site;

// Writes the innermost addresses in the program's own code, below the handler of the signal.
static void write_site(void) {
  uint64_t site[NOCTURNE_TRAP_SITE_BYTES / sizeof(uint64_t)] = {0};
#ifdef __GLIBC__
  extern char __executable_start, etext;
  void *frames[32];
  size_t found = 0;
  bool is_below_handler = false;
  for (int i = 0, count = backtrace(frames, 32); i < count && found < sizeof site / sizeof *site; i++) {
    char *address = frames[i];
    bool is_own = &__executable_start <= address && address < &etext;
    if (is_own && is_below_handler) site[found++] = (uintptr_t)address;
    is_below_handler |= !is_own;
  }
#endif
  (void)!write(trap_pipe, site, sizeof site);
}

// Reports the label and lets the process die. It never resumes Swift code.
static void on_trap(int number) {
  char *label = (char *)trap_label;
  if (label != NULL && trap_pipe >= 0) {
    (void)!write(trap_pipe, label, strlen(label) + 1);
    if (wants_site) write_site();
    if (!wants_backtrace) _exit(1);
  } else if (label != NULL) {
    char prefix[] = "error: trapped in: ";
    struct iovec line[] = {{prefix, sizeof prefix - 1}, {label, strlen(label)}, {"\n", 1}};
    (void)!writev(2, line, 3);
  }
  // The signal is blocked until this handler returns. Then Swift's backtracer receives it.
  sigaction(number, &previous_actions[number], NULL);
  raise(number);
}

static void install_trap_handler(void) {
  // A Swift trap is SIGILL on x86-64 and SIGTRAP on arm64. A stack overflow is SIGSEGV or SIGBUS.
  const int numbers[] = {SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGABRT, SIGFPE};
  struct sigaction action = {.sa_handler = on_trap, .sa_flags = SA_ONSTACK};
  for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
    sigaction(numbers[i], &action, &previous_actions[numbers[i]]);
  }
}

const char *nocturne_trap_label(void) { return trap_label; }

void nocturne_set_trap_label(const char *label) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  if (label != NULL) pthread_once(&once, install_trap_handler);
  trap_label = label;
}

void nocturne_set_signal_stack(void *memory) {
  stack_t stack = {.ss_sp = memory, .ss_size = NOCTURNE_SIGNAL_STACK_BYTES};
  if (memory == NULL) stack.ss_flags = SS_DISABLE;
  sigaltstack(&stack, NULL);
}

// MARK: Workers

#ifndef __linux__
static void *watch_parent(void *parent) {
  while (getppid() == (pid_t)(intptr_t)parent) usleep(100000);
  _exit(1);
}
#endif

void nocturne_become_worker(pid_t parent, int pipe, bool backtrace) {
  static char signal_stack[NOCTURNE_SIGNAL_STACK_BYTES];
  nocturne_set_signal_stack(signal_stack);
  fcntl(pipe, F_SETFD, FD_CLOEXEC);
  trap_pipe = pipe;
  wants_backtrace = backtrace;
#ifdef __linux__
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent) _exit(1);
#else
  pthread_t thread;
  pthread_create(&thread, NULL, watch_parent, (void *)(intptr_t)parent);
#endif
}

pid_t nocturne_fork_probe(int pipe, bool details, bool backtrace) {
  pid_t parent = getpid(), child = fork();
  if (child != 0) return child;
  int null = open("/dev/null", O_WRONLY);
  dup2(null, 1);
  dup2(details ? pipe : null, 2);
  dup2(null, trap_pipe);
  wants_site = details;
  nocturne_become_worker(parent, pipe, backtrace);
  return 0;
}
