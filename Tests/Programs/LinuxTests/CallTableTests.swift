import FoundationEssentials
import NocturneKit
import Testing

@testable import NocturneLinux

@Suite("The table of system calls")
struct CallTableTests {
  private let rows = CallTable().rows
  private let root = URL(filePath: #filePath).appending(path: "../../../..").standardized

  @Test("The oracle test draws from all calls that the kernel has")
  func oracle() throws {
    let lines = rows.filter { if case .lacks = $0.coverage { false } else { true } }
      .map { "\($0.call.rawValue) \($0.call.name)\n" }
    try expectFile("Tests/Adapters/linux/calls.txt") { _ in lines.joined() }
  }

  @Test("The guide's limits are those of the table")
  func guide() throws {
    try expectFile("Sources/Guides/SystemCalls.md") { old in
      String(old.prefix { $0 != "<" }) + "<!-- The rest is generated from CallTable.swift. -->\n"
        + section("Calls with limits", "limit") {
          if case .omits(let text) = $0 { text } else { nil }
        }
        + section("Calls without an effect", "why that is harmless") {
          if case .harmless(let reason) = $0 { reason } else { nil }
        }
        + section("Calls that fail", "what is lacking, and the error") {
          if case .lacks(let thing, let error) = $0 { "\(thing): `\(error.name)`" } else { nil }
        }
    }
  }

  @Test("A call that the kernel lacks fails, and a failure can name it")
  func lacks() throws {
    let table = CallTable()
    for call in (0..<512).compactMap(SystemCall.init(rawValue:)) {
      var expected = Errno.enosys
      if let row = table.rows.first(where: { $0.call == call }) {
        guard case .lacks(_, let error) = row.coverage else { continue }
        expected = error
      }
      let kernel = try FakeMachine().makeKernel()
      #expect(kernel.call(call) == -expected.rawValue, "\(call)")
      #expect(kernel.evidence.suspectedLack(errorLine: nil)?.contains(call.name) == true)
    }
  }

  @Test("No structure has a gap, whose bytes would differ from run to run")
  func gaps() {
    let structures: [any Structure.Type] = [
      Timespec.self, Itimerspec.self, Sigevent.self, Tms.self, Timex.self, Stat.self, Statfs.self,
      Dirent64.self, Flock.self, Iovec.self, Pollfd.self, EpollEvent.self, Iocb.self, IOEvent.self,
      Rlimit.self, Rusage.self, Sysinfo.self, ShmidDs.self, CapabilityHeader.self, Sigaction.self,
      SignalStack.self, Siginfo.self, SignalfdSiginfo.self, Msghdr.self, Cmsghdr.self, Ucred.self,
      InPktinfo.self, SockExtendedErr.self, TCPInfo.self, Nlmsghdr.self, Ifinfomsg.self,
      Ifaddrmsg.self, Rtmsg.self,
    ]
    func size<Value>(of type: Value.Type) -> Int { MemoryLayout<Value>.size }
    for structure in structures {
      let fields = Mirror(reflecting: structure.init()).children.map {
        _openExistential(type(of: $0.value), do: size)
      }
      #expect(fields.reduce(0, +) == structure.size, "\(structure)")
    }
  }

  /// A table with one line for each text, and all calls that have it.
  private func section(_ title: String, _ column: String, _ text: (CallRow.Coverage) -> String?)
    -> String
  {
    var lines: [(text: String, calls: [String])] = []
    for row in rows {
      guard let own = text(row.coverage) else { continue }
      if !lines.contains(where: { $0.text == own }) { lines.append((own, [])) }
      for index in lines.indices where lines[index].text == own {
        lines[index].calls.append("`\(row.call.name)`")
      }
    }
    return "\n## \(title)\n\n| call | \(column) |\n|---|---|\n"
      + lines.map { "| \($0.calls.joined(separator: ", ")) | \($0.text) |\n" }.joined()
  }

  private func expectFile(_ path: String, _ update: (String) -> String) throws {
    let file = root.appending(path: path)
    let old = String(decoding: try Data(contentsOf: file), as: UTF8.self)
    guard ProcessInfo.processInfo.environment["UPDATE_GOLDEN"] == nil else {
      return try Data(update(old).utf8).write(to: file)
    }
    #expect(old == update(old), "\(path): run with UPDATE_GOLDEN=1, then read the diff")
  }
}
