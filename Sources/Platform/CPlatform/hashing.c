// Fixes the order of Swift's sets and dictionaries in a process that no supervisor has started, such
// as a user's tests. SWIFT_DETERMINISTIC_HASHING has the same effect, but only the parent can set it.
#include <stdbool.h>
#include <stdint.h>

// On macOS the tests are loaded into a running process, whose sets would break.
#ifdef __linux__
// Part of the standard library's ABI; see `shims/GlobalObjects.h` in the toolchain.
extern struct {
  uint64_t seed0, seed1;
  bool deterministic;
} _swift_stdlib_Hashing_parameters;

// It runs after the standard library has drawn its seeds, and before any Swift code.
__attribute__((constructor)) static void fix_order_of_hashes(void) {
  _swift_stdlib_Hashing_parameters.seed0 = 0;
  _swift_stdlib_Hashing_parameters.seed1 = 0;
  _swift_stdlib_Hashing_parameters.deterministic = true;
}
#endif
