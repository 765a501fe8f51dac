import NocturneCPlatform
import Synchronization

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif
/// Names each task that may trap (crash), so that a restarted ``WorkerProcess`` can skip it.
///
/// A label must be unique within a command, and the same after a restart. Outside a worker, a trap
/// prints its label and ends the process.
///
/// One bug often traps in many tasks, and each restart repeats all work. So a restarted worker
/// first tries each task in a *probe*: a forked child process that may safely crash.
package enum Traps {
  private static let trappedLabels = Mutex<Set<String>>([])
  private static let usesProbes = Atomic(false)
  /// What Swift has printed for the trap at each site. A backtrace takes seconds.
  private static let backtraces = Mutex<[[UInt8]: String]>([:])

  /// Forking is safe only while the process has a single thread.
  package static var canProbe: Bool {
    usesProbes.load(ordering: .relaxed) && Thread.liveCount.load(ordering: .relaxed) == 0
  }

  /// Records the tasks that trapped in earlier workers. Enables forking if there is only one
  /// thread.
  static func registerEarlierTraps(labels: some Sequence<String>) {
    trappedLabels.withLock { $0.formUnion(labels) }
    usesProbes.store(
      (try? FileSystem.entryNames(in: "/proc/self/task"))?.count == 1, ordering: .relaxed)
  }

  /// The labels of the tasks that have trapped, in no particular order.
  package static var knownLabels: [String] { trappedLabels.withLock { Array($0) } }

  /// Returns the result of `body`, or nil without calling it if `label` is known to trap.
  package static func runUnlessKnownToTrap<Value>(_ label: String, _ body: () -> Value) -> Value? {
    if trappedLabels.withLock({ $0.contains(label) }) { return nil }
    // Safe: the outer label is restored before the C string is freed.
    return unsafe label.withCString { text in
      let outer = unsafe nocturne_trap_label()
      unsafe nocturne_set_trap_label(text)
      defer { unsafe nocturne_set_trap_label(outer) }
      return body()
    }
  }

  /// Calls `body` for each index in a forked child, and records which tasks trap.
  ///
  /// Does nothing unless an earlier worker trapped. `body` must have no effect outside the process,
  /// except for printing.
  package static func detectTrapsInForks(count: Int = 1, jobs: Int = 1, _ body: (Int) -> Void) {
    for start in stride(from: 0, to: count, by: jobs) where canProbe && !Interrupt.isRequested {
      let probes = (start..<min(start + jobs, count)).map { index in ForkedTrapProbe { body(index) }
      }
      let labels = probes.compactMap { $0?.waitForTrap() }
      trappedLabels.withLock { $0.formUnion(labels) }
    }
  }

  /// Runs `body` in a forked child, and returns its trap with the last bytes that it has recorded.
  ///
  /// Returns nil if it does not trap, or if this process cannot fork safely.
  package static func findTrap(in body: (_ record: @escaping @Sendable ([UInt8]) -> Void) -> Void)
    -> (lastRecord: [UInt8], site: TrapSite)?
  {
    func probe(backtrace: Bool) -> [UInt8] {
      ForkedTrapProbe(details: true, backtrace: backtrace) {
        // The line break parts a label from what Swift has printed before it.
        // Safe: every label here comes from strdup, and is freed only after it is replaced.
        unsafe nocturne_set_trap_label(strdup("\n"))
        body { bytes in
          let old = unsafe nocturne_trap_label()
          unsafe nocturne_set_trap_label(strdup("\n" + Data(bytes).base64EncodedString()))
          unsafe free(UnsafeMutablePointer(mutating: old))
        }
      }?.waitForOutput() ?? []
    }
    guard canProbe, case let output = probe(backtrace: false),
      case let end = output.count - Int(NOCTURNE_TRAP_SITE_BYTES) - 1, end > 0, output[end] == 0
    else { return nil }
    let text: String = String(decoding: output[..<end], as: UTF8.self)
    let lines: [Substring] = text.split(separator: "\n", omittingEmptySubsequences: false)
    let key: [UInt8] = Array(output[end...])
    let backtrace: String =
      backtraces.withLock { $0[key] } ?? String(decoding: probe(backtrace: true), as: UTF8.self)
    backtraces.withLock { $0[key] = backtrace }
    let record: Data? = lines.last.flatMap { Data(base64Encoded: String($0)) }
    return (record.map(Array.init) ?? [], TrapSite(printed: lines.dropLast(), backtrace: backtrace))
  }
}

/// A forked process that runs a closure only to see whether it traps.
private struct ForkedTrapProbe {
  private let process: pid_t
  private let pipe: Pipe

  init?(details: Bool = false, backtrace: Bool = false, _ body: () -> Void) {
    guard let pipe = try? Pipe("probe") else { return nil }
    self.pipe = pipe
    process = nocturne_fork_probe(pipe.writing, details, backtrace)
    if process == 0 {
      body()
      _exit(0)
    }
    pipe.closeWriteEnd()
  }

  /// Waits for the process to end, and returns the label of its trap, if any.
  func waitForTrap() -> String? {
    defer { if process > 0 { _ = Subprocess.wait(for: process) } }
    return pipe.drainMessages().first
  }

  /// Waits for the process to end, and returns the end of what it has written.
  func waitForOutput() -> [UInt8] {
    defer { if process > 0 { _ = Subprocess.wait(for: process) } }
    defer { pipe.closeBothEnds() }
    var bytes: [UInt8] = []
    while let chunk = try? FileSystem.readChunk(pipe.reading) {
      bytes = bytes.suffix(1 << 16) + chunk
    }
    return bytes
  }
}
