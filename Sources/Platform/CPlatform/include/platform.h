#pragma once
// System calls that Swift cannot make directly: variadic functions, macros, signal handlers, and
// calls that differ between Linux and macOS. A function that fails returns a negated errno.

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

// MARK: Clocks and memory

uint64_t nocturne_cpu_time_us(void);
uint64_t nocturne_children_cpu_time_us(void);
uint64_t nocturne_monotonic_us(void);
uint64_t nocturne_peak_bytes(void);
/// Ends the process by SIGPROF after so much further CPU time.
void nocturne_limit_cpu_time(uint64_t microseconds);

// MARK: Files

/// Creates a file for writing, and fails if it exists. Returns the descriptor.
int nocturne_open_new(const char *path);
/// Opens or creates a file and locks it. Returns the descriptor, or -EWOULDBLOCK if another process
/// holds the lock or has just removed the file.
int nocturne_open_locked(const char *path);
/// Takes an exclusive lock, which lasts until the descriptor is closed.
int nocturne_lock(int descriptor, int waits);
/// Opens a file or a folder for reading. Returns the descriptor.
int nocturne_open_read(const char *path);
/// Creates a file without a name, which children inherit. Returns the descriptor.
int nocturne_open_anonymous(void);
/// Swaps two paths atomically. Not every file system supports this.
int nocturne_exchange(const char *first, const char *second);

/// Returns the number of columns, or 0 if the descriptor is not a terminal.
int nocturne_terminal_width(int descriptor);

// MARK: Processes

/// Writes the absolute path of the running executable, and returns its length.
int nocturne_executable_path(char *buffer, size_t capacity);
/// Starts a child with empty input and the given outputs. If `output` is negative, the child
/// inherits all three standard streams instead.
int nocturne_spawn(const char *path, char *const arguments[], int output, int error, pid_t *child);
/// Starts a program from the PATH with these standard streams, in the process group `group`, or in
/// a new one if that is 0.
int nocturne_spawn_in_group(char *const arguments[], char *const environment[],
                            const int streams[3], pid_t group, pid_t *child);
/// Makes this process the parent of its descendants' orphans. Only Linux does that.
void nocturne_adopt_orphans(void);
/// Binds this thread and a child's main thread to the current processor. Only Linux does that.
void nocturne_share_processor(pid_t child);
/// Lets this thread use all its processors again.
void nocturne_release_processor(void);
/// Makes reads and writes return at once if they would have to wait.
void nocturne_set_nonblocking(int descriptor);
/// Converts a status of waitpid to the exit code, or 128 plus the fatal signal.
int nocturne_exit_code(int status);
/// Creates a close-on-exec pipe: descriptors[0] reads, and descriptors[1] writes.
int nocturne_pipe(int descriptors[2]);
/// Starts a thread that ends the process when the reader of standard output closes it.
void nocturne_exit_when_output_closes(void);
__attribute__((noreturn)) void nocturne_exit(int code);

// MARK: Threads

/// Starts a thread that runs `body(argument)`. `nocturne_join` waits for it and frees the handle.
int nocturne_start_thread(void (*body)(void *), void *argument, size_t stack_bytes, void **handle);
void nocturne_join(void *handle);
/// The number of processors available to this process, at least 1.
int nocturne_processors(void);

/// Creates a counter that threads can wait on. Returns null if memory is exhausted.
void *nocturne_make_counter(void);
void nocturne_free_counter(void *counter);
/// Adds one and wakes all waiters.
void nocturne_increment_counter(void *counter);
/// Waits until the value differs from `last`, and returns it. Spins briefly before it sleeps.
unsigned nocturne_await_counter(void *counter, unsigned last);

// MARK: Interrupts

/// Makes the first SIGINT or SIGTERM set a flag. The process then has a grace period to exit.
void nocturne_catch_interrupt(void);
/// Catches interrupts and forwards them to a worker. 0 stops the forwarding.
void nocturne_forward_interrupts(pid_t worker);
/// Returns the signal that interrupted the process, or 0.
int nocturne_interrupted(void);
/// Restarts the grace period after an interrupt, so that results can still be written.
void nocturne_extend_grace_period(void);

// MARK: Traps and workers

#define NOCTURNE_SIGNAL_STACK_BYTES (128 << 10)

/// Sets this thread's stack for signal handlers. Null removes it.
void nocturne_set_signal_stack(void *memory);
/// Sets the text that is reported if this thread traps. The text is borrowed, and may be null.
void nocturne_set_trap_label(const char *label);
const char *nocturne_trap_label(void);
/// Makes this process die with `parent`, and report trap labels to `pipe`, each ending in 0.
void nocturne_become_worker(pid_t parent, int pipe, bool backtrace);
/// The length of the innermost addresses by which a probe tells the places of traps apart.
#define NOCTURNE_TRAP_SITE_BYTES 96
/// Forks a worker whose output is discarded. Returns like fork. The caller must be the only thread.
///
/// With `details`, its standard error goes to `pipe` too, and the site of a trap follows the label.
pid_t nocturne_fork_probe(int pipe, bool details, bool backtrace);
