import NocturneKit
import Testing

@testable import NocturneLinux

@Suite struct KernelTests {
  @Test("A bad pointer gives EFAULT, and a read with one loses nothing")
  func badPointers() throws {
    let kernel = try FakeMachine().makeKernel()
    let page = kernel.mapPage()
    #expect(kernel.call(.pipe, page) == 0)
    #expect(kernel.call(.write, 4, page, 5) == 5)
    for pointer in [0, 8, -1, .max, .min, Layout.end, Layout.clockPage, page + Layout.pageSize] {
      let calls: [(SystemCall, [Int])] = [
        (.read, [3, pointer, 5]), (.write, [4, pointer, 5]), (.pipe, [pointer]), (.open, [pointer]),
        (.uname, [pointer]), (.clockGettime, [0, pointer]), (.readv, [3, pointer, 1]),
        (.nanosleep, [pointer]), (.getrandom, [pointer, 8]), (.fstat, [3, pointer]),
      ]
      for (kind, arguments) in calls {
        #expect(kernel.call(kind, arguments) == -Errno.efault.rawValue, "\(kind)")
      }
    }
    #expect(kernel.call(.read, 3, page, 100) == 5)
  }

  @Test("A call that must wait goes on when another thread has written")
  func waiting() throws {
    let kernel = try FakeMachine().makeKernel()
    let page = kernel.mapPage()
    kernel.call(.pipe, page)
    kernel.call(.clone, CLONE_THREAD | CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND)
    #expect(kernel.call(.read, 3, page, 100) == nil)
    kernel.current = kernel.threads[1]
    #expect(kernel.call(.write, 4, page, 7) == 7)
    kernel.current = kernel.threads[0]
    #expect(kernel.current.wait == nil)
    kernel.continueCall()
    #expect(kernel.current.registers[.rax] == 7)
  }

  @Test("The list of mappings agrees with a table of pages", arguments: UInt64(1)...20)
  func mappings(seed: UInt64) throws {
    let kernel = try FakeMachine().makeKernel()
    var random = RandomStream(seed: seed, name: "mappings", index: 0)
    let base = 1 << 30
    var pages = [Int?](repeating: nil, count: 24)
    for _ in 0..<200 {
      let first = Int(random.randomBelow(20))
      let range = first..<first + 1 + Int(random.randomBelow(4))
      let protection = Int(random.randomBelow(4))
      let place = [base + first * Layout.pageSize, range.count * Layout.pageSize, protection]
      var new: Int? = protection
      switch random.randomBelow(3) {
      case 0:
        #expect(
          kernel.call(.mmap, place + [MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED])
            == place[0])
      case 1:
        #expect(kernel.call(.munmap, place) == 0)
        new = nil
      default:
        let hasHole = pages[range].contains(nil)
        #expect(kernel.call(.mprotect, place) == (hasHole ? -Errno.enomem.rawValue : 0))
        if hasHole { continue }
      }
      for page in range { pages[page] = new }
      #expect(
        pages.indices.map { kernel.memory.region(at: base + $0 * Layout.pageSize)?.protection }
          == pages)
      #expect(
        kernel.memory.regions.count
          == pages.indices.count { pages[$0] != nil && ($0 == 0 || pages[$0 - 1] != pages[$0]) })
    }
  }

  @Test(
    "No path makes the kernel look at a real file outside its folders", arguments: UInt64(1)...5)
  func realFiles(seed: UInt64) throws {
    let machine = FakeMachine()
    let kernel = try machine.makeKernel()
    var random = RandomStream(seed: seed, name: "paths", index: 0)
    let names = [
      "usr", "usr", "..", ".", "key", "up", "loop", "bin", "etc", "shadow", "home", "ada", "srv",
      "lib", "usr2", "",
    ]
    for _ in 0..<400 {
      let path = (0...random.randomBelow(6)).map { _ in "/" + names[Int(random.randomBelow(16))] }
        .joined()
      kernel.current.attempt = Attempt(nil)
      _ = try? kernel.open(kernel.locate(path, in: AT_FDCWD), flags: O_RDONLY)
    }
    #expect(machine.touched.count > 10)
    for path in machine.touched {
      #expect(
        ["/usr", "/lib", "/bin", "/srv/lib"].contains { (path + "/").hasPrefix($0 + "/") },
        "\(path)")
      #expect(
        !path.contains("..") && !FakeMachine.links.keys.contains { path.hasPrefix($0 + "/") },
        "\(path)")
    }
  }

  @Test(
    "An exit has its error line",
    arguments: [
      (
        "starts\nError: no such file\nUsage:\n  demo [flags]\n\nFlags:\n  -e, --error  the log\n",
        "Error: no such file"
      ),
      ("the port is in use\nusage: demo PORT\nSee the manual.\n", "the port is in use"),
      ("fatal: the log is corrupt\nshutting down\n", "fatal: the log is corrupt"),

      ("panic: bad\n\ngoroutine 1 [running]:\nmain.fail(0x1)\n\t/a.go:3 +0x1d\n", "panic: bad"),
    ])
  func errorLine(log: String, expected: String) {
    var recent = RecentLog()
    recent.add(Bytes("an old error\n".utf8), at: 0)
    for byte in log.utf8 { recent.add([byte], at: 5 * Nanoseconds.second) }
    #expect(recent.errorLine(at: 5 * Nanoseconds.second) == expected)
  }
}
