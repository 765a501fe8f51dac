#if os(Linux) && arch(x86_64)
  import NocturneCPlatform
  import NocturneCTrace
  import NocturneHost
  import NocturneKit
  import NocturneLinux

  /// The real machine, for the kernel of one node. It also carries the lines to the engine.
  final class TracingHardware: Hardware, EngineChannel {
    private static let tickMicroseconds: Int = 20_000
    private static let readSize: Int = 1 << 16
    /// The places in the area of `xsave`.
    private static let controlsEnd: Int = 32
    private static let presentParts: Int = 512

    private let blank: Tracee
    private var tracees: [Tracee] = []
    /// The vector registers of a new program.
    let initialVectors: Bytes
    let clockFunctions: [(name: String, code: Bytes)]

    init() throws(HostRefusal) {
      let isCovered: Bool = Processor.isCovered { leaf in
        var values: [UInt32] = [0, 0, 0, 0]
        unsafe nocturne_cpuid(UInt32(leaf), &values)  // Safe: it writes four values.
        return values.map { Int($0) }
      }
      guard isCovered else { throw .oldProcessor }
      try Self.mapOwnPages()
      // The kernel and its processes take turns, and to wake another processor is slow.
      nocturne_share_processor(0)
      var limits: InlineArray<2, Int> = [0, 0]
      let descriptors: Int = Int(RLIMIT_NOFILE.rawValue)
      _ = withAddress(of: &limits) { hostCall(.getrlimit, descriptors, $0) }
      limits[0] = limits[1]
      _ = withAddress(of: &limits) { hostCall(.setrlimit, descriptors, $0) }
      signal(SIGPIPE, SIG_IGN)
      signal(SIGXFSZ, SIG_IGN)
      blank = try Tracee.makeBlank()
      initialVectors = Self.reset(blank.vectors)
      clockFunctions = ["clock_gettime", "gettimeofday", "time"].enumerated().map { index, name in
        var size: Int = 0
        // Safe: the code is a constant of that size.
        let start = unsafe nocturne_clock_code(CInt(index), &size)
        return ("__vdso_" + name, unsafe Bytes(UnsafeBufferPointer(start: start, count: size)))
      }
      nocturne_start_ticks(Self.tickMicroseconds)
    }

    /// Maps the stub and the clock's page, which every traced process inherits.
    private static func mapOwnPages() throws(HostRefusal) {
      guard let stub = try? DescriptorFile() else { throw .noMemory }
      stub.write(Tracee.stubPage, at: 0)
      let code: Int = hostCall(
        .mmap, Layout.end, Layout.pageSize, Int(PROT_READ | PROT_EXEC),
        Int(MAP_PRIVATE | MAP_FIXED), stub.descriptor)
      let clock: Int = hostCall(
        .mmap, Layout.clockPage, Layout.pageSize, Int(PROT_READ | PROT_WRITE),
        Int(MAP_SHARED | MAP_FIXED | MAP_ANONYMOUS), -1)
      withExtendedLifetime(stub) {}
      guard code == Layout.end, clock == Layout.clockPage else { throw .noMemory }
    }

    /// Sets the default control words, and marks only the zeros of x87 and SSE as present.
    private static func reset(_ vectors: Bytes) -> Bytes {
      let controls: Bytes =
        Bytes(words: [0x37F, 0, 0]) + Bytes([0x1F80], size: 4) + vectors[28..<controlsEnd]
      return (controls.resized(to: presentParts) + [3]).resized(to: vectors.count)
    }

    // MARK: Processes

    subscript(clockWord index: Int) -> Int {
      // Safe: the page is mapped for ever, and the kernel uses only its first words.
      get { unsafe UnsafePointer<Int>(bitPattern: Layout.clockPage)?[index] ?? 0 }
      // Safe: as above.
      set { unsafe UnsafeMutablePointer<Int>(bitPattern: Layout.clockPage)?[index] = newValue }
    }

    func makeAddressSpace() throws(Errno) -> any AddressSpace { try makeSpace(copying: blank) }

    func makeSpace(copying original: Tracee) throws(Errno) -> TracedSpace {
      guard let tracee = original.fork() else { giveUp(lacking: "processes") }
      tracees.append(tracee)
      return TracedSpace(tracee, self)
    }

    func end(_ tracee: Tracee) {
      tracee.end()
      tracees.removeAll { $0 === tracee }
    }

    func end() -> Never {
      for tracee in tracees + [blank] { tracee.end() }
      _exit(0)
    }

    // MARK: Files

    func makeMemoryFile() throws(Errno) -> any MemoryFile { try DescriptorFile() }

    func open(real path: String) throws(Errno) -> any HostFile { try DescriptorFile(opening: path) }

    func status(ofReal path: String) throws(Errno) -> FileStatus {
      var status: stat = stat()
      try checked(
        Bytes(path: path).withAddress { name in
          withAddress(of: &status) { hostCall(.lstat, name, $0) }
        })
      return FileStatus(
        FileStatus.Kind(mode: Int(status.st_mode)),
        permissions: Int(status.st_mode & 0o777), size: status.st_size,
        modifiedSeconds: status.st_mtim.tv_sec)
    }

    func target(ofRealLink path: String) throws(Errno) -> String {
      let target: Bytes = Bytes(capacity: Layout.pageSize) { buffer in
        Bytes(path: path).withAddress { hostCall(.readlink, $0, buffer, Layout.pageSize) }
      }
      guard !target.isEmpty else { throw .einval }
      return FileName.text(of: target)
    }

    func names(inReal folder: String) throws(Errno) -> [String] {
      guard let names = try? FileSystem.entryNames(in: folder) else { throw .eacces }
      return names
    }

    // MARK: The engine

    func log(_ bytes: Bytes) { try? FileSystem.writeAll(bytes, to: STDERR_FILENO) }

    /// The engine writes one line at a time. At the end of its input, the node ends.
    func exchange(_ line: Bytes) -> Bytes {
      guard (try? FileSystem.writeAll(line + [0x0A], to: STDOUT_FILENO)) != nil else { end() }
      var answer: Bytes = []
      while answer.last != 0x0A {
        // Safe: the buffer has that size.
        let count: Int = unsafe read(STDIN_FILENO, &buffer, Self.readSize)
        guard count > 0 || count < 0 && errno == EINTR && !nocturne_has_got_sigquit() else { end() }
        answer += buffer.prefix(max(count, 0))
      }
      answer.removeLast()
      return answer
    }

    private var buffer: Bytes = Bytes(zeros: readSize)
  }
#endif
