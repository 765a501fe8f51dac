// PBFT's three phases under one leader: 500-byte messages, lognormal delays, 1 % loss, and a BLAKE2b trace digest.
// Usage: pbft REPLICAS MESSAGES unsigned|signed. Prints CPU nanoseconds a message, and the number of decisions.
// At most 64 replicas. Each distinct signature is verified once.
#include <sodium.h>

#include <string>
#include <unordered_map>

#include "common.hpp"

enum Kind : u32 { PrePrepare, Prepare, Commit };
struct Message {
  int references;
  u32 sender, kind;
  u64 slot;
  unsigned char digest[32];
  struct { unsigned char body[500], signature[64], key[32]; } content;
};
struct Event {
  unsigned __int128 key;  // The time, then the sequence number.
  Message* message;       // Null for the leader's timeout.
  u32 target;             // The receiver, or the timeout's slot.
  bool operator<(const Event& other) const { return key < other.key; }
};
struct Slot {
  u64 number = ~u64(0), prepares = 0, commits = 0;
  bool proposed = false, prepared = false, decided = false;
};
struct DigestHash {
  size_t operator()(const std::string& digest) const {
    size_t hash;
    memcpy(&hash, digest.data(), sizeof hash);
    return hash;
  }
};

static const u32 maxReplicas = 64, window = 64;
static u32 replicas;
static int quorum;
static bool isSigned;
static u64 now, sequence, nextSlot, decisions;
static Random generator;
static std::vector<Event> heap;
static std::vector<Message*> freeMessages;
static std::vector<double> logMedianDelay;
static Slot slots[maxReplicas][window];
static unsigned char publicKeys[maxReplicas][32], secretKeys[maxReplicas][64];
static std::unordered_map<std::string, bool, DigestHash> verified;

// Box and Muller's transform gives two samples at a time.
static double normal() {
  static double spare;
  static bool hasSpare;
  hasSpare = !hasSpare;
  if (!hasSpare) return spare;
  double radius = std::sqrt(-2 * std::log(generator.unit())), angle = 2 * M_PI * generator.unit();
  spare = radius * std::sin(angle);
  return radius * std::cos(angle);
}

static void schedule(u64 delay, Message* message, u32 target) {
  push(heap, Event{(unsigned __int128)(now + delay) << 64 | sequence++, message, target});
}

static Event pop() {
  Event top = heap[0], last = heap.back(), *at = heap.data();
  size_t index = 0, size = heap.size() - 1;
  for (size_t first = 1; first < size; first = 4 * index + 1) {
    size_t least = first;
    if (first + 3 < size) {  // Without branches.
      size_t left = first + (at[first + 1] < at[first]), right = first + 2 + (at[first + 3] < at[first + 2]);
      least = at[right] < at[left] ? right : left;
    } else {
      for (size_t child = first + 1; child < size; child++)
        if (at[child] < at[least]) least = child;
    }
    if (!(at[least] < last)) break;
    at[index] = at[least];
    index = least;
  }
  at[index] = last;
  heap.pop_back();
  return top;
}

static void release(Message* message) {
  if (--message->references == 0) freeMessages.push_back(message);
}

static void broadcast(u32 sender, u32 kind, u64 slot) {
  if (freeMessages.empty()) freeMessages.push_back(new Message);
  Message* message = freeMessages.back();
  freeMessages.pop_back();
  message->references = 1, message->sender = sender, message->kind = kind, message->slot = slot;
  auto& content = message->content;
  const u64 header[] = {slot, u64(sender) << 32 | kind};
  memset(content.body, int(slot + sender), sizeof content.body);
  memcpy(content.body, header, sizeof header);
  if (isSigned) {
    crypto_sign_detached(content.signature, nullptr, content.body, sizeof content.body, secretKeys[sender]);
    memcpy(content.key, publicKeys[sender], sizeof content.key);
    crypto_generichash(message->digest, 32, (unsigned char*)&content, sizeof content, nullptr, 0);
  }
  for (u32 receiver = 0; receiver < replicas; receiver++) {
    if (receiver == sender || generator.unit() < 0.01) continue;
    message->references++;
    schedule(std::exp(logMedianDelay[sender * replicas + receiver] + 0.4 * normal()), message, receiver);
  }
  release(message);
}

static bool verify(const Message& message) {
  auto [entry, isNew] = verified.try_emplace(std::string((const char*)message.digest, 32));
  auto& content = message.content;
  if (isNew) entry->second = !crypto_sign_verify_detached(content.signature, content.body, sizeof content.body, content.key);
  return entry->second;
}

static Slot& slotOf(u32 replica, u64 number) {
  Slot& slot = slots[replica][number % window];
  if (slot.number != number) slot = Slot{number};
  return slot;
}

// Adds a vote. Returns whether it is new and there is a quorum.
static bool addVote(u64& votes, u32 voter) {
  return !(votes >> voter & 1) && __builtin_popcountll(votes |= u64(1) << voter) >= quorum;
}

static void propose();

static void onCommit(u32 replica, u32 sender, u64 number) {
  Slot& slot = slotOf(replica, number);
  if (!addVote(slot.commits, sender) || !slot.prepared || slot.decided) return;
  slot.decided = true;
  if (replica == 0 && number == nextSlot - 1) decisions++, propose();
}

static void onPrepare(u32 replica, u32 sender, u64 number) {
  Slot& slot = slotOf(replica, number);
  if (!addVote(slot.prepares, sender) || !slot.proposed || slot.prepared) return;
  slot.prepared = true;
  onCommit(replica, replica, number);
  broadcast(replica, Commit, number);
}

static void onPrePrepare(u32 replica, u64 number) {
  Slot& slot = slotOf(replica, number);
  if (slot.proposed) return;
  slot.proposed = true;
  onPrepare(replica, 0, number);
  onPrepare(replica, replica, number);
  broadcast(replica, replica == 0 ? PrePrepare : Prepare, number);
}

static void propose() {
  u64 number = nextSlot++;
  onPrePrepare(0, number);
  schedule(2'000'000'000, nullptr, number);
}

int main(int count, char** arguments) {
  if (count != 4 || (replicas = atoi(arguments[1])) < 4 || replicas > maxReplicas) return 64;
  if (sodium_init() < 0) return 70;
  const u64 messages = atoll(arguments[2]);
  isSigned = !strcmp(arguments[3], "signed");
  quorum = (replicas - 1) / 3 * 2 + 1;
  for (u32 i = 0; i < replicas; i++) {
    unsigned char seed[32] = {(unsigned char)i};
    crypto_sign_seed_keypair(publicKeys[i], secretKeys[i], seed);
  }
  for (u32 i = 0; i < replicas * replicas; i++) logMedianDelay.push_back(std::log(20e6 * (0.5 + generator.unit())));
  crypto_generichash_state trace;
  crypto_generichash_init(&trace, nullptr, 0, 32);
  double start = cpuNanoseconds();
  propose();
  for (u64 received = 0; received < messages;) {
    Event event = pop();
    now = event.key >> 64;
    Message* message = event.message;
    if (!message) {
      if (event.target == nextSlot - 1) propose();
      continue;
    }
    received++;
    const u64 record[] = {now, message->slot, u64(message->sender) << 32 | event.target, message->kind};
    crypto_generichash_update(&trace, (const unsigned char*)record, 28);
    if (isSigned && !verify(*message)) return 70;
    if (message->kind == PrePrepare) onPrePrepare(event.target, message->slot);
    else if (message->kind == Prepare) onPrepare(event.target, message->sender, message->slot);
    else onCommit(event.target, message->sender, message->slot);
    release(message);
  }
  printf("%.2f,%" PRIu64 "\n", (cpuNanoseconds() - start) / messages, decisions);
}
