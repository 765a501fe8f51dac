import NocturneClients
import NocturneDeterminism
import Testing

@Suite("Congestion control")
struct CongestionControlTests {
  private func makeControl() throws -> CongestionControl {
    try #require(CongestionControl(lanes: 1_000, timeout: .milliseconds(400)))
  }

  /// Keeps the window full against a server that needs `service` per request, after 10 ms of
  /// delay. Returns the latencies of the last requests.
  private func latencies(service: Ticks) throws -> [Ticks] {
    var control = try makeControl()
    var open: [(entry: CongestionControl.Entry, sent: Ticks, done: Ticks)] = []
    var now = Ticks.zero
    var free = Ticks.zero
    var latencies = [Ticks]()
    while latencies.count < 5_000 {
      while control.pause(backlog: 1, at: now) == .zero {
        free = max(free, now) + service
        open.append((control.didSend(at: now), now, free + .milliseconds(10)))
      }
      let first = open.removeFirst()
      now = first.done
      control.didComplete(first.entry, at: now)
      latencies.append(now - first.sent)
    }
    return latencies.suffix(2_000)
  }

  @Test("The window keeps a server busy, and its queue near the timeout", arguments: [1, 5, 20])
  func window(service: UInt64) throws {
    let latencies = try latencies(service: .milliseconds(service))
    #expect(latencies.allSatisfy { $0 > .milliseconds(50) && $0 < .milliseconds(600) })
  }

  @Test("The window opens again after a lasting rise in latency", arguments: [2, 10])
  func slowerPath(seconds: UInt64) throws {
    var control = try makeControl()
    let first = control.didSend(at: .zero)
    control.didComplete(first, at: .milliseconds(40))
    var open = [CongestionControl.Entry]()
    var now = Ticks.seconds(1)
    for _ in 0..<16 {
      open = []
      while control.pause(backlog: 1, at: now) == .zero { open.append(control.didSend(at: now)) }
      now = now + .seconds(seconds) + .milliseconds(300)
      for entry in open { control.didComplete(entry, at: now) }
    }
    #expect(open.count > 16)
  }

  @Test("A few small clients need no control; those of a crowd share their probes")
  func crowd() throws {
    #expect(CongestionControl(lanes: 16, clients: 4, timeout: .seconds(1)) == nil)
    #expect(CongestionControl(lanes: 1, clients: 32, timeout: .seconds(1)) == nil)
    var control = try #require(CongestionControl(lanes: 16, clients: 100, timeout: .seconds(1)))
    var entries = (0..<16).map { _ in control.didSend(at: .zero) }
    let probes = entries.indices.filter { control.allowsRetry(&entries[$0]) }
    #expect(probes == [0])
  }

  @Test("While earlier requests complete, a request is only waiting; an overtaken one is lost")
  func queue() throws {
    var control = try makeControl()
    var entries = (0..<4).map { _ in control.didSend(at: .zero) }
    control.didComplete(entries[0], at: .zero)
    #expect(control.allowsRetry(&entries[2]) == false)
    control.didComplete(entries[3], at: .zero)
    #expect(control.allowsRetry(&entries[2]) == true)
  }

  @Test("In a silence, few requests probe, and all get a turn")
  func silence() throws {
    var control = try makeControl()
    var entries = (0..<20).map { _ in control.didSend(at: .zero) }
    var probed = Set<Int>()
    for _ in 0..<40 {
      let sent = entries.indices.filter { control.allowsRetry(&entries[$0]) }
      #expect((1...8).contains(sent.count))
      probed.formUnion(sent)
    }
    #expect(probed.count == entries.count)
  }

  @Test("The answer to a probe shows that all others are lost")
  func recovery() throws {
    var control = try makeControl()
    var entries = (0..<20).map { _ in control.didSend(at: .zero) }
    #expect(control.allowsRetry(&entries[0]) == true)
    control.didComplete(entries[0], at: .zero)
    #expect((1..<20).allSatisfy { control.allowsRetry(&entries[$0]) } == true)
  }
}
