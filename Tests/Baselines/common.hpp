// Shared by the C++ baselines. `.ci/benchmarks/bench` builds and runs them.
#pragma once
#include <cinttypes>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <vector>

using u32 = uint32_t;
using u64 = uint64_t;

static double cpuNanoseconds() {
  timespec time;
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
  return time.tv_sec * 1e9 + time.tv_nsec;
}

// SplitMix64 (Steele, Lea and Flood, OOPSLA 2014).
struct Random {
  u64 state = 1;
  u64 next() {
    u64 z = state += 0x9E3779B97F4A7C15;
    z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9;
    z = (z ^ (z >> 27)) * 0x94D049BB133111EB;
    return z ^ (z >> 31);
  }
  double unit() { return double((next() >> 11) + 1) * 0x1.0p-53; }
  u32 below(u32 bound) { return ((next() >> 32) * bound) >> 32; }
};

// Adds an event to a 4-ary heap.
template <class Event> static void push(std::vector<Event>& heap, Event event) {
  size_t index = heap.size();
  heap.push_back(event);
  for (; index > 0 && event < heap[(index - 1) / 4]; index = (index - 1) / 4) heap[index] = heap[(index - 1) / 4];
  heap[index] = event;
}
