#define _GNU_SOURCE
#include "trace.h"

#include <stdint.h>
#include <string.h>

char *__cxa_demangle(const char *name, char *buffer, size_t *size, int *status);
char *swift_demangle(const char *name, size_t length, char *buffer, size_t *size, uint32_t flags);

char *nocturne_demangle(const char *name) {
  if (strncmp(name, "_Z", 2) == 0) return __cxa_demangle(name, NULL, NULL, NULL);
  return swift_demangle(name, strlen(name), NULL, NULL, 0);
}

#if defined(__linux__) && defined(__x86_64__)
#include <asm/prctl.h>
#include <cpuid.h>
#include <errno.h>
#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

long nocturne_system_call(long number, long a, long b, long c, long d, long e, long f) {
  long result = syscall(number, a, b, c, d, e, f);
  return result == -1 ? -errno : result;
}

void nocturne_cpuid(unsigned leaf, unsigned result[4]) {
  __cpuid_count(leaf, 0, result[0], result[1], result[2], result[3]);
}

static void allow_instructions(int allows) {
  prctl(PR_SET_TSC, allows ? PR_TSC_ENABLE : PR_TSC_SIGSEGV);
  syscall(SYS_arch_prctl, ARCH_SET_CPUID, allows);
}

// In a virtual machine, a switch between processes with different traps costs four times as much.
// So the tracer takes them too, and gives them up only if its own code meets one.
long nocturne_start_tracee(void) {
  struct sigaction action = {.sa_handler = allow_instructions, .sa_flags = SA_RESETHAND};
  sigaction(SIGSEGV, &action, NULL);
  allow_instructions(0);
  long child = nocturne_system_call(SYS_clone, CLONE_FILES | SIGCHLD, 0, 0, 0, 0, 0);
  if (child != 0) return child;
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (ptrace(PTRACE_TRACEME, 0, NULL, NULL) == 0) __asm__("int3");
  _exit(1);
}

static volatile sig_atomic_t has_got_sigquit;
static void note_signal(int number) { has_got_sigquit |= number == SIGQUIT; }
bool nocturne_has_got_sigquit(void) { return has_got_sigquit; }

void nocturne_start_ticks(long microseconds) {
  struct sigaction action = {.sa_handler = note_signal};
  sigaction(SIGALRM, &action, NULL);
  sigaction(SIGQUIT, &action, NULL);
  struct itimerval timer = {{0, microseconds}, {0, microseconds}};
  setitimer(ITIMER_REAL, &timer, NULL);
}

// These read `Layout.clockPage`, which `Clock.swift` describes: the readings that are left, the
// nanoseconds within the microsecond, and then the seconds and nanoseconds of eight clocks.
// Each is copied by itself, and makes its system call if it cannot answer, as for CPU time.
#define READING "movabs $0x500000001000, %r8; decq (%r8); js 9f;"
#define OR_CALL(number) "ret; 9: mov $" #number ", %eax; syscall; ret;"
__asm__(".pushsection .rodata; clock_code_0:"
        "cmp $7, %edi; ja 9f; lea -2(%rdi), %eax; cmp $1, %eax; jbe 9f;" READING
        "mov 8(%r8), %rax; cmp $999, %rax; adc $0, %rax; mov %rax, 8(%r8); shl $4, %edi;"
        "add 24(%r8,%rdi), %rax; mov %rax, 8(%rsi); mov 16(%r8,%rdi), %rax; mov %rax, (%rsi);"
        "xor %eax, %eax;" OR_CALL(228) "clock_code_1:"
        "test %rdi, %rdi; jz 9f; test %rsi, %rsi; jnz 9f;" READING
        "mov 16(%r8), %rax; mov %rax, (%rdi); mov 24(%r8), %eax; xor %edx, %edx; mov $1000, %ecx;"
        "div %ecx; mov %rax, 8(%rdi); xor %eax, %eax;" OR_CALL(96) "clock_code_2:" READING
        "mov 16(%r8), %rax; test %rdi, %rdi; jz 8f; mov %rax, (%rdi); 8:" OR_CALL(201)
        "clock_code_3: .popsection");

__attribute__((visibility("hidden"))) extern const unsigned char clock_code_0[], clock_code_1[],
    clock_code_2[], clock_code_3[];

const unsigned char *nocturne_clock_code(int function, size_t *size) {
  const unsigned char *starts[] = {clock_code_0, clock_code_1, clock_code_2, clock_code_3};
  *size = (size_t)(starts[function + 1] - starts[function]);
  return starts[function];
}
#endif
