#pragma once
// What the kernel for Linux programs cannot do in Swift: variadic calls, a fork, signal handlers
// and machine code. All but `nocturne_demangle` exist only on Linux for x86-64.

#include <stdbool.h>
#include <stddef.h>

/// Returns the readable form of a name from C++ or Swift, or null. The caller frees it.
char *nocturne_demangle(const char *name);
/// Returns a negated errno after a failure.
long nocturne_system_call(long number, long a, long b, long c, long d, long e, long f);
/// Writes eax, ebx, ecx and edx of the real processor.
void nocturne_cpuid(unsigned leaf, unsigned result[4]);
/// Starts a stopped, traced child that shares this process's descriptors, and dies with it.
/// In the child, `rdtsc` faults, and so does `cpuid` if the processor can do that.
long nocturne_start_tracee(void);
/// Lets a timer and SIGQUIT interrupt this process's waits.
void nocturne_start_ticks(long microseconds);
bool nocturne_has_got_sigquit(void);
/// The machine code of the vDSO's `clock_gettime` (0), `gettimeofday` (1) or `time` (2).
const unsigned char *nocturne_clock_code(int function, size_t *size);
