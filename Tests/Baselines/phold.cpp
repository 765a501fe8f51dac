// PHOLD (Fujimoto, 1990) on a 4-ary heap.
// Usage: phold POPULATION EVENTS. Prints CPU nanoseconds an event, and a checksum.
#include "common.hpp"

struct Event {
  u64 time, sequence;
  u32 process, kind;
  bool operator<(const Event& other) const {
    return time < other.time || (time == other.time && sequence < other.sequence);
  }
};

static void replaceTop(std::vector<Event>& heap, Event event) {
  size_t index = 0, size = heap.size();
  for (size_t first = 1; first < size; first = 4 * index + 1) {
    size_t least = first, end = first + 4 < size ? first + 4 : size;
    for (size_t child = first + 1; child < end; child++)
      if (heap[child] < heap[least]) least = child;
    if (!(heap[least] < event)) break;
    heap[index] = heap[least];
    index = least;
  }
  heap[index] = event;
}

int main(int count, char** arguments) {
  if (count != 3) return 64;
  const u64 population = atoll(arguments[1]), events = atoll(arguments[2]);
  const u32 processes = 1024;
  Random random;
  auto delay = [&] { return u64(1e8 - 1e9 * std::log(random.unit())); };
  std::vector<Event> heap;
  u64 sequence = 0, checksum = 0, now = 0;
  for (u64 i = 0; i < population; i++) push(heap, Event{delay(), sequence++, u32(i % processes), 0});
  double start = cpuNanoseconds();
  for (u64 i = 0; i < events; i++) {
    Event event = heap[0];
    now = event.time;
    checksum = checksum * 31 + event.process + now;
    u64 time = now + delay();
    replaceTop(heap, {time, sequence++, random.unit() < 0.25 ? random.below(processes) : event.process, 0});
  }
  printf("%.2f,%016" PRIx64 "\n", (cpuNanoseconds() - start) / events, checksum ^ now);
}
