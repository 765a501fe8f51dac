import NocturneKit

@testable import NocturneLinux

/// A memory without a processor. The tests set the registers themselves.
final class FakeSpace: AddressSpace {
  var bytes: [Int: UInt8] = [:]

  func read(_ count: Int, at address: Int) -> Bytes {
    (address..<address + count).map { bytes[$0] ?? 0 }
  }

  func write(_ new: Bytes, at address: Int) {
    for (byte, place) in zip(new, address...) { bytes[place] = byte }
  }

  func overwrite(_ bytes: Bytes, at address: Int) -> Bool { false }
  func map(_ region: Region) {}
  func unmap(_ range: Range<Int>) {}
  func protect(_ range: Range<Int>, as protection: Int) {}
  func move(_ old: Range<Int>, to new: Range<Int>) {}
  func discard(_ range: Range<Int>, evenIfShared: Bool) {}
  func usedPages(in range: Range<Int>) -> [Int] { [] }
  func run(_ context: ThreadContext, isOneStep: Bool, isInterrupted: () -> Bool) -> Stop { .hangs }
  func saveVectors() {}
  func copy() throws(Errno) -> any AddressSpace { throw .eagain }
  func end() {}
}

/// A host with a few real files, and an engine whose disk is empty.
final class FakeMachine: Hardware, EngineChannel, Inspector {
  static let links = [
    "/usr/key": "/etc/shadow", "/usr/up": "..", "/usr/loop": "loop", "/bin": "usr/bin",
  ]

  private var clock = [Int](repeating: 0, count: 32)
  /// The real paths that the kernel has looked at.
  private(set) var touched: [String] = []
  let clockFunctions: [(name: String, code: Bytes)] = []

  subscript(clockWord index: Int) -> Int {
    get { clock[index] }
    set { clock[index] = newValue }
  }

  func makeAddressSpace() -> any AddressSpace { FakeSpace() }
  func makeMemoryFile() throws(Errno) -> any MemoryFile { throw .enomem }

  func status(ofReal path: String) -> FileStatus {
    touched.append(path)
    return FileStatus(Self.links[path] == nil ? .folder : .link, permissions: 0o755)
  }

  func open(real path: String) throws(Errno) -> any HostFile { throw .eacces }
  func target(ofRealLink path: String) -> String { Self.links[path] ?? "" }
  func names(inReal folder: String) -> [String] { [] }

  func exchange(_ line: Bytes) -> Bytes { Bytes(#"{"error":"ENOENT"}"#.utf8) }
  func log(_ bytes: Bytes) {}
  func end() -> Never { preconditionFailure("no test runs a thread") }

  func frames(returningTo addresses: [Int], in memory: Memory) -> [StackFrame] { [] }
  func frames(of thread: GuestThread) -> [StackFrame] { [] }
  func run(_ thread: GuestThread) -> Stop { .hangs }
  func waitingTasks(in memory: Memory) -> [String] { [] }
  func listen(at path: String) -> Bool { false }
  func stop(_ thread: GuestThread, signal: Int?) {}

  func makeKernel() throws -> Kernel {
    let start =
      #"{"seq":1,"in":"start","me":0,"seed":1,"now":0,"machine":{"home":"/node","pid":1000}}"#
    let real = RealFiles(
      executable: "/home/ada/server", target: "/home/ada/server", folders: ["/srv/lib"], self)
    return try Kernel(start: Bytes(start.utf8), real: real, self, self, self)
  }
}

extension Kernel {
  /// Makes a system call for the current thread. Returns nil if that must wait.
  @discardableResult
  func call(_ kind: SystemCall, _ arguments: Int...) -> Int? { call(kind, arguments) }

  func call(_ kind: SystemCall, _ arguments: [Int]) -> Int? {
    current.registers[.call] = kind.rawValue
    for (register, value) in zip(Register.arguments, arguments + [0, 0, 0, 0, 0, 0]) {
      current.registers[register] = value
    }
    beginCall()
    continueCall()
    return current.wait == nil ? current.registers[.rax] : nil
  }

  func mapPage() -> Int {
    call(
      .mmap, 0, Layout.pageSize, PROT_READ | PROT_WRITE,
      MAP_PRIVATE | MAP_ANONYMOUS) ?? 0
  }
}
