#if os(Linux) && arch(x86_64)
  import NocturneCTrace
  import NocturneExternalNodes
  import NocturneHost
  import NocturneLinux

  /// Makes a real system call. Returns a negated errno after a failure.
  @discardableResult
  func hostCall(
    _ call: SystemCall, _ a: Int = 0, _ b: Int = 0, _ c: Int = 0, _ d: Int = 0, _ e: Int = 0,
    _ f: Int = 0
  ) -> Int { nocturne_system_call(call.rawValue, a, b, c, d, e, f) }

  /// Turns a negated errno into an error.
  @discardableResult
  func checked(_ result: Int) throws(Errno) -> Int {
    guard -4_095..<0 ~= result else { return result }
    let error: Errno = Errno(rawValue: -result) ?? .eio
    if [.emfile, .enfile, .enospc].contains(error) { giveUp(lacking: "descriptors or memory") }
    if error == .enomem { giveUp(lacking: "memory or addresses") }
    throw error
  }

  /// Ends the kernel, because the program would be blamed for what the real machine lacks.
  func giveUp(lacking thing: String) -> Never {
    try? FileSystem.writeAll(
      Bytes("\n\(LinuxBinary.shortagePrefix)\(thing)\n".utf8), to: STDERR_FILENO)
    _exit(EXIT_FAILURE)
  }

  /// Lends the address of a value to a system call, which may change the value.
  func withAddress<Value: BitwiseCopyable>(of value: inout Value, _ body: (Int) -> Int) -> Int {
    // Safe: the address is not used after the call.
    unsafe withUnsafeMutablePointer(to: &value) { body(Int(bitPattern: $0)) }
  }

  extension [UInt8] {
    /// Lends the bytes to a system call that only reads them.
    func withAddress(_ body: (Int) -> Int) -> Int {
      // Safe: the address is not used after the call.
      unsafe withUnsafeBytes { body(Int(bitPattern: $0.baseAddress)) }
    }

    /// Lets a system call write at most `capacity` bytes. It returns their number, or an error.
    init(capacity: Int, filledBy body: (Int) -> Int) {
      // Safe: only the bytes that the call has written count.
      unsafe self.init(unsafeUninitializedCapacity: capacity) { buffer, count in
        count = Swift.min(Swift.max(body(Int(bitPattern: buffer.baseAddress)), 0), capacity)
      }
    }
  }
#endif
