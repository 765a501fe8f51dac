#if os(Linux) && arch(x86_64)
  import NocturneCTrace
  import NocturneHost
  import NocturneLinux

  /// An address space in a traced process.
  final class TracedSpace: AddressSpace {
    /// The bits of the flags that a single step or a fault sets.
    private static let traceFlags: Int = 0x1_0100
    /// `MREMAP_MAYMOVE` and `MREMAP_FIXED`, which the C library does not always declare.
    private static let moveFlags: Int = 3

    let tracee: Tracee
    private unowned let host: TracingHardware
    /// The thread whose vector registers are in the process.
    private var resident: ThreadContext?

    init(_ tracee: Tracee, _ host: TracingHardware) {
      self.tracee = tracee
      self.host = host
    }

    func copy() throws(Errno) -> any AddressSpace { try host.makeSpace(copying: tracee) }

    func end() { host.end(tracee) }

    // MARK: Memory

    func read(_ count: Int, at address: Int) throws(Errno) -> Bytes {
      let bytes: Bytes = tracee.read(count, at: address)
      guard bytes.count == count else { throw .efault }
      return bytes
    }

    func write(_ bytes: Bytes, at address: Int) throws(Errno) {
      guard tracee.write(bytes, at: address) else { throw .efault }
    }

    func overwrite(_ bytes: Bytes, at address: Int) -> Bool {
      address + bytes.count <= Layout.end
        && (tracee.write(bytes, at: address) || zip(bytes, address...).allSatisfy(tracee.poke))
    }

    func map(_ region: Region) throws(Errno) {
      let file: DescriptorFile? = region.source?.file as? DescriptorFile
      let sharing: CInt = region.isShared ? MAP_SHARED : MAP_PRIVATE
      let flags: Int = Int(MAP_FIXED | MAP_NORESERVE | sharing | (file == nil ? MAP_ANONYMOUS : 0))
      let start: Int = region.range.lowerBound
      try checked(
        tracee.inject(
          .mmap, start, region.range.count, region.protection, flags, file?.descriptor ?? -1,
          region.offset))
      guard let file, region.isExecutable, !region.isShared else { return }
      for offset in file.patches where region.range.contains(start + offset - region.offset) {
        _ = tracee.poke(TrappedInstruction.patch, at: start + offset - region.offset)
      }
    }

    func unmap(_ range: Range<Int>) { tracee.inject(.munmap, range.lowerBound, range.count) }

    func protect(_ range: Range<Int>, as protection: Int) throws(Errno) {
      try checked(tracee.inject(.mprotect, range.lowerBound, range.count, protection))
    }

    func move(_ old: Range<Int>, to new: Range<Int>) throws(Errno) {
      let flags: Int = old.lowerBound == new.lowerBound ? 0 : Self.moveFlags
      try checked(
        tracee.inject(.mremap, old.lowerBound, old.count, new.count, flags, new.lowerBound))
    }

    func discard(_ range: Range<Int>, evenIfShared: Bool) {
      let advice: CInt = evenIfShared ? MADV_REMOVE : MADV_DONTNEED
      tracee.inject(.madvise, range.lowerBound, range.count, Int(advice))
    }

    func usedPages(in range: Range<Int>) -> [Int] {
      guard let table = try? DescriptorFile(opening: "/proc/\(tracee.id)/pagemap") else {
        return []
      }
      let page: Int = Layout.pageSize
      let piece: Int = 256 << 20
      return stride(from: range.lowerBound, to: range.upperBound, by: piece).flatMap { start in
        let count: Int = min(range.upperBound - start, piece) / page
        let entries: Bytes = table.readWithoutLimit(8 * count, at: 8 * start / page)
        // The two highest bits of an entry say that its page is in memory, or swapped out.
        return (0..<entries.count / 8).filter { entries[8 * $0 + 7] >= 0x40 }.map {
          start + $0 * page
        }
      }
    }

    // MARK: Running

    func saveVectors() { resident.take()?.vectors = tracee.vectors }

    func run(_ context: ThreadContext, isOneStep: Bool, isInterrupted: () -> Bool) -> Stop {
      if resident !== context {
        saveVectors()
        tracee.vectors = context.vectors.isEmpty ? host.initialVectors : context.vectors
        resident = context
      }
      tracee.registers = context.registers
      tracee.resetTicks()
      if let length = context.loopLength.take(), !isOneStep,
        let stop = SpinProbe(self, context).repeatLoop(length: length)
      {
        return stop
      }
      while true {
        if let stop = resume(context, isOneStep: isOneStep) { return stop }
        if nocturne_has_got_sigquit() { return .hangs }
        if !isOneStep, isInterrupted() { return .stepped }
        if !isOneStep, tracee.ticks > 1, let stop = SpinProbe(self, context).findLoop() {
          return stop
        }
      }
    }

    /// Returns nil if the thread was only interrupted.
    func resume(_ context: ThreadContext, isOneStep: Bool) -> Stop? {
      let signal: CInt = tracee.resume(isOneStep ? .stepToCall : .runToCall)
      context.registers = tracee.registers
      context.registers[.flags] &= ~Self.traceFlags
      if signal == Tracee.callSignal {
        context.registers[.r11] &= ~Self.traceFlags  // `syscall` has copied the flags.
        return .call
      }
      guard signal == SIGSYS || Signal.faults.contains(Int(signal)) else { return nil }
      let info: Bytes = tracee.signalInfo
      let code: Int = info.int32(at: 8)
      let traceCode: Int = 2
      if signal == SIGSYS {
        // The host has already returned from a call through the vsyscall page.
        context.registers[.call] = info.int32(at: 24)
        return .call
      }
      if signal == SIGTRAP, code != SignalInfo.sentByKernel {
        // The host also reports the end of a step whose system call was skipped.
        return isOneStep && code == traceCode ? .stepped : nil
      }
      return .fault(SignalInfo(fault: Int(signal), code: code, address: info.number(at: 16)))
    }
  }
#endif
