#include "CPlatform.h"

#include <pthread.h>
#include <setjmp.h>
#include <signal.h>

// A Swift trap is SIGILL on x86-64 and SIGTRAP on arm64.
static struct sigaction former[2];
static _Thread_local sigjmp_buf *volatile way_out;

static void on_trap(int number) {
  if (way_out != NULL) siglongjmp(*way_out, 1);
  // The instruction traps again, and the handler from before takes it.
  sigaction(number, &former[number == SIGTRAP], NULL);
}

static void install(void) {
  struct sigaction action = {.sa_handler = on_trap};
  sigaction(SIGILL, &action, &former[0]);
  sigaction(SIGTRAP, &action, &former[1]);
}

void nocturne_survive_trap(void (*body)(void *), void *argument) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, install);
  sigjmp_buf here;
  if (sigsetjmp(here, 1) == 0) {
    way_out = &here;
    body(argument);
  }
  way_out = NULL;
}
