#if os(Linux) && arch(x86_64)
  import NocturneCTrace
  import NocturneHost
  import NocturneLinux

  /// A stopped process under ptrace, with one real thread.
  final class Tracee {
    enum Request: Int {
      case readWord = 2
      case writeWord = 5
      case writeRegister, resume
      case getRegisters = 12
      case setRegisters
      case runToCall = 31
      case stepToCall
      case setOptions = 0x4200
      case getSignalInfo = 0x4202
      case getRegisterSet = 0x4204
      case setRegisterSet
    }

    /// The stop at a system call has this signal.
    static let callSignal: CInt = SIGTRAP | 0x80
    /// It only interrupts the process, for a look.
    static let lookSignal: CInt = SIGUSR1
    /// Our only code in the process: `syscall; int3`.
    private static let stubCode: Bytes = [0x0F, 0x05, 0xCC]
    private static let filterOffset: Int = 8
    /// `PTRACE_O_TRACESYSGOOD` and `PTRACE_O_EXITKILL`.
    private static let options: Int = 0x10_0001
    /// `CLONE_FILES`, `CLONE_PTRACE`, `CLONE_PARENT` and `SIGCHLD`.
    private static let forkFlags: Int = 0x400 | 0x2000 | 0x8000 | 17
    private static let sharesMemory: Int = 0x100
    private static let vectorSet: Int = 0x202
    private static let maxVectorsSize: Int = 1 << 14

    let id: Int
    /// Those that the process has, if they have been read since it last ran.
    private var knownRegisters: Registers?
    /// The ticks of the timer during the latest wait.
    private(set) var ticks: Int = 0

    private init?(stopping id: Int) {
      self.id = id
      guard id > 0, awaitStopOrEnd() != nil else { return nil }
    }

    /// Makes a process that has only the stub and the clock's page, and can make no real call.
    ///
    /// - Precondition: Both pages are mapped in this process.
    static func makeBlank() throws(HostRefusal) -> Tracee {
      guard let first = Tracee(stopping: nocturne_start_tracee()) else { throw .noPtrace }
      first.request(.setOptions, 0, options)
      // Only a child that shares its memory loses the C library's area for rseq.
      let blank: Tracee? = Tracee(stopping: first.inject(.clone, forkFlags | sharesMemory))
      first.end()
      guard let blank else { throw .noPtrace }
      let noNewPrivileges: Int = 38
      let setFilter: Int = 1
      let keepsSpeculation: Int = 4
      // The flag only saves time, and gVisor refuses it.
      guard blank.inject(.prctl, noNewPrivileges, 1) == 0,
        [keepsSpeculation, 0].contains(where: {
          blank.inject(.seccomp, setFilter, $0, Layout.end + filterOffset) == 0
        })
      else { throw .noSeccomp }
      guard blank.write([0], at: Layout.clockPage), blank.read(1, at: Layout.clockPage) == [0]
      else {
        throw .noMemoryAccess
      }
      let above: Int = Layout.clockPage + Layout.pageSize
      blank.inject(.munmap, 0, Layout.end)
      blank.inject(.munmap, above, Layout.limit - Layout.pageSize - above)
      return blank
    }

    /// The stub's page. After the code comes a filter, which lets only that page make real calls.
    static var stubPage: Bytes {
      // Each instruction of BPF is an operation, two jumps in one number, and a constant.
      let load: Int = 0x20
      let jumpIfEqual: Int = 0x15
      let finish: Int = 0x06
      let upperHalfOfPlace: Int = 12
      let allow: Int = 0x7FFF_0000
      let trap: Int = 0x3_0000
      let filter: [Int] = [
        load | upperHalfOfPlace << 32, jumpIfEqual | 1 << 24 | Layout.end, finish | allow << 32,
        finish | trap << 32,
      ]
      return stubCode.resized(to: filterOffset)
        + Bytes(words: [filter.count, Layout.end + filterOffset + 16] + filter)
    }

    func fork() -> Tracee? { Tracee(stopping: inject(.clone, Self.forkFlags)) }

    func end() {
      kill(pid_t(id), SIGKILL)
      while awaitStopOrEnd() != nil {}
    }

    // MARK: Running

    @discardableResult
    func request(_ request: Request, _ address: Int = 0, _ data: Int = 0) -> Int {
      hostCall(.ptrace, request.rawValue, id, address, data)
    }

    /// Returns the signal of the next stop. If the process runs for long, it is interrupted ever
    /// more rarely.
    private func awaitStopOrEnd() -> CInt? {
      var status: CInt = 0
      while withAddress(of: &status, { hostCall(.wait4, id, $0) }) == -Errno.eintr.rawValue {
        ticks += 1
        if ticks > 1 && ticks.nonzeroBitCount == 1 || nocturne_has_got_sigquit() {
          kill(pid_t(id), Self.lookSignal)
        }
      }
      return status & 0xFF == 0x7F ? status >> 8 & 0xFF : nil
    }

    /// Lets the process go on, and returns the signal at which it stops. No signal is delivered.
    func resume(_ request: Request) -> CInt {
      knownRegisters = nil
      self.request(request)
      if let signal = awaitStopOrEnd() { return signal }
      // The host has killed it. If the kernel dies in the same way, the engine repeats the run.
      raise(SIGKILL)
      return SIGKILL
    }

    func resetTicks() { ticks = 0 }

    /// Makes a real system call in the process.
    @discardableResult
    func inject(_ call: SystemCall, _ arguments: Int...) -> Int {
      var values: Registers = Registers()
      values[.rip] = Layout.end
      values[.rax] = call.rawValue
      for (register, argument) in zip(Register.arguments, arguments) { values[register] = argument }
      registers = values
      repeat {
        while resume(.resume) != SIGTRAP {}
        values = registers
      } while values[.rip] != Layout.end + Self.stubCode.count
      return values[.rax]
    }

    // MARK: State

    var registers: Registers {
      get {
        var registers: Registers = Registers()
        _ = withAddress(of: &registers.values) { request(.getRegisters, 0, $0) }
        knownRegisters = registers
        return registers
      }
      set {
        var registers: Registers = newValue
        // After most calls only the result differs, and one register costs less than all.
        knownRegisters?[.rax] = newValue[.rax]
        if knownRegisters.take() == newValue {
          request(.writeRegister, 8 * Register.rax.rawValue, newValue[.rax])
          return
        }
        registers[.call] = -1  // The host must not start a call again.
        _ = withAddress(of: &registers.values) { request(.setRegisters, 0, $0) }
      }
    }

    /// The area of `xsave`.
    var vectors: Bytes {
      get {
        Bytes(capacity: vectorsSize) { address in
          var piece: InlineArray<2, Int> = [address, vectorsSize]
          _ = withAddress(of: &piece) { request(.getRegisterSet, Self.vectorSet, $0) }
          vectorsSize = piece[1]
          return piece[1]
        }
      }
      set {
        _ = newValue.withAddress { address in
          var piece: InlineArray<2, Int> = [address, newValue.count]
          return withAddress(of: &piece) { request(.setRegisterSet, Self.vectorSet, $0) }
        }
      }
    }

    private var vectorsSize: Int = maxVectorsSize

    /// The `siginfo_t` of the latest stop.
    var signalInfo: Bytes { Bytes(capacity: 128) { request(.getSignalInfo, 0, $0) == 0 ? 128 : 0 } }

    private func copy(_ call: SystemCall, own: Int, other: Int, count: Int) -> Int {
      var pieces: InlineArray<4, Int> = [own, count, other, count]
      return withAddress(of: &pieces) { hostCall(call, id, $0, 1, $0 + 16, 1) }
    }

    /// Returns fewer bytes if the rest cannot be read.
    func read(_ count: Int, at address: Int) -> Bytes {
      Bytes(capacity: count) { copy(.processVmReadv, own: $0, other: address, count: count) }
    }

    func write(_ bytes: Bytes, at address: Int) -> Bool {
      bytes.withAddress { copy(.processVmWritev, own: $0, other: address, count: bytes.count) }
        == bytes.count
    }

    /// Writes to a page that the program may only read or execute.
    func poke(_ byte: UInt8, at address: Int) -> Bool {
      var word: Int = 0
      let shift: Int = 8 * (address % 8)
      guard withAddress(of: &word, { request(.readWord, address & -8, $0) }) == 0 else {
        return false
      }
      return request(.writeWord, address & -8, word & ~(0xFF &<< shift) | Int(byte) &<< shift) == 0
    }
  }
#endif
