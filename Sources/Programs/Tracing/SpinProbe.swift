#if os(Linux) && arch(x86_64)
  import NocturneHost
  import NocturneKit
  import NocturneLinux

  /// Finds a loop that changes nothing, as that of a thread which waits for a flag.
  ///
  /// Such a loop goes through the same states whenever it is found. So a stop at the least of them
  /// repeats exactly. Any other code just goes on after the steps of the probe.
  struct SpinProbe {
    private static let maxLoopLength: Int = 300

    private let space: TracedSpace
    private let context: ThreadContext

    /// The thread has come to a stop of its own.
    private struct Interruption: Error { let stop: Stop }

    init(_ space: TracedSpace, _ context: ThreadContext) {
      self.space = space
      self.context = context
    }

    /// Returns nil if the thread may run on.
    func findLoop() -> Stop? {
      do throws(Interruption) {
        var states: [[Int]] = []
        repeat {
          guard states.count < Self.maxLoopLength else { return nil }
          states.append(state)
          try step(1)
        } while state != states[0]
        guard let before = memoryHash() else { return nil }
        try step(states.count)
        guard state == states[0], memoryHash() == before else { return nil }
        try step(states.indices.min { states[$0].lexicographicallyPrecedes(states[$1]) } ?? 0)
        context.loopLength = states.count
        return .spins
      } catch {
        return error.stop
      }
    }

    /// Returns nil if the thread has left its loop.
    func repeatLoop(length: Int) -> Stop? {
      let before: [Int] = state
      do { try step(length) } catch { return error.stop }
      guard state == before else { return nil }
      context.loopLength = length
      return .stillSpins
    }

    private var state: [Int] {
      var registers: Registers = context.registers
      registers[.flags] &= Registers.userFlags
      registers[.call] = 0
      return [registers[.rip]] + registers.words
    }

    private func step(_ count: Int) throws(Interruption) {
      var done: Int = 0
      while done < count {
        switch space.resume(context, isOneStep: true) {
        case .stepped: done += 1
        case let stop?: throw Interruption(stop: stop)
        case nil: break
        }
      }
    }

    /// A hash of the vector registers, and of all pages that the program can change. Nil if the
    /// host does not list them.
    private func memoryHash() -> UInt64? {
      let maps: Bytes =
        (try? FileSystem.content(of: "/proc/\(space.tracee.id)/maps", isStream: true)) ?? []
      var hash: UInt64?
      for line in maps.text().split(separator: "\n") {
        guard let match = line.prefixMatch(of: /([0-9a-f]+)-([0-9a-f]+) .w/),
          let start = Int(match.1, radix: 16), let end = Int(match.2, radix: 16)
        else { continue }
        for page in space.usedPages(in: start..<end) {
          hash = Fingerprint.hash64(space.tracee.read(Layout.pageSize, at: page), seed: hash ?? 0)
        }
      }
      return hash.map { Fingerprint.hash64(space.tracee.vectors, seed: $0) }
    }
  }
#endif
