import NocturneCryptography
import NocturneDeterminism
import Testing

@testable import NocturneRegistration

@Suite("States as text")
struct StateTextTests {
  private struct Inner {
    var key = Digest(Bytes32(0x0123_4567_89ab_cdef, 0, 0, 1))
    var payload = [UInt8](repeating: 0xff, count: 40)
  }

  private enum Role {
    case idle
    case busy(Inner, since: Ticks)
  }

  private struct State {
    var round: UInt32 = 3
    var open: [UInt64] = []
    var due: Ticks?
    var roles = [Role.idle, .busy(Inner(), since: Ticks(25_000))]
  }

  @Test("Each field takes one line, including bytes, digests and times")
  func fields() {
    let text = NodeStatePrinter.multilineText(State())
    #expect(
      text == """
          State:
            round: 3
            open: none
            due: nil
            roles:
              0: idle
              1:
                busy:
                  0:
                    key: \(Inner().key)
                    payload: \(String(repeating: "ff", count: 32))…, 40 bytes
                  since: \(Ticks(25_000))

        """)
  }

  @Test("Long collections are truncated")
  func cut() {
    let lines = NodeStatePrinter.multilineText([UInt64](0..<1_000)).split(separator: "\n")
    #expect(lines.count == 18)
    #expect(lines.last == "    … and 984 more")
  }
}
