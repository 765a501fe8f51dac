// The static libraries of Swift and C++ name two functions that glibc 2.34 lacks, or has only in
// an older version. `.ci/packaging/package` links these in their place.
#include <math.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

uint32_t arc4random(void) {
  uint32_t value;
  if (getentropy(&value, sizeof value) != 0) abort();
  return value;
}

// The square of a float cannot overflow a double.
float hypotf(float x, float y) {
  return isinf(x) || isinf(y) ? INFINITY : (float)sqrt((double)x * x + (double)y * y);
}
