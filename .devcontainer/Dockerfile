FROM swift:6.3.1-bookworm
COPY setup /tmp/setup
RUN /tmp/setup valgrind spin && rm -rf /tmp/setup /var/lib/apt/lists/*
