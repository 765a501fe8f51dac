"""A server and its client in C, which do what roles.py does. The variable MODE says how."""

SOURCE = r"""
#include <arpa/inet.h>
#include <fcntl.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int is(const char *mode) { return getenv("MODE") && !strcmp(getenv("MODE"), mode); }

static void serve(struct sockaddr_in address) {
  if (is("file") && !freopen("server.log", "w", stdout)) abort();
  if (is("late")) sleep(3);
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(listener, (void *)&address, sizeof address) || listen(listener, 8)) abort();
  if (getenv("FLOOD")) setvbuf(stdout, NULL, _IOFBF, 1 << 12);
  int lines = getenv("FLOOD") ? atoi(getenv("FLOOD")) : 0;
  for (int line = 0; line < lines; line++) {
    printf("recovered entry %d of the write-ahead log, which is in good order\n", line);
    if (line == lines / 2 && is("corrupt")) puts("data is corrupt");
  }
  if (getenv("DISK") && !is("no disk")) {
    int file = open("log", O_RDWR | O_CREAT, 0600);
    if (write(file, "x", 1) == 1 && pread(file, &lines, 1, 0) < 0) puts("cannot read");
  }
  puts("ready to serve");
  fflush(stdout);
  for (;;) close(accept(listener, NULL, NULL));
}

int main(int count, char **words) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
  if (count < 2 || strcmp(words[1], "client")) serve(address);
  if (is("wrong port")) address.sin_port = htons(7001);
  while (is("wrong host") && !gethostbyname("nobody")) sleep(1);
  inet_pton(AF_INET, "10.0.0.1", &address.sin_addr);
  while (connect(socket(AF_INET, SOCK_STREAM, 0), (void *)&address, sizeof address)) usleep(300000);
  pause();
}
"""
