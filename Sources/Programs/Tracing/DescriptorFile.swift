#if os(Linux) && arch(x86_64)
  import NocturneHost
  import NocturneLinux

  /// An open file of the host. All traced processes share its descriptor.
  final class DescriptorFile: MemoryFile {
    let descriptor: Int
    /// The offsets of the instructions that must fault.
    lazy var patches: [Int] = InstructionPatcher.offsets(in: self)
    /// Its bytes in this process, as far as they have been needed.
    private var mapping: Range<Int> = 0..<0

    init(opening path: String) throws(Errno) {
      let flags: Int = Int(O_RDONLY | O_NOFOLLOW | O_NONBLOCK)
      descriptor = try checked((Bytes(path: path)).withAddress { hostCall(.open, $0, flags) })
    }

    /// Makes an empty file in memory.
    init() throws(Errno) {
      descriptor = try checked(Bytes(path: "").withAddress { hostCall(.memfdCreate, $0) })
    }

    deinit {
      hostCall(.munmap, mapping.lowerBound, mapping.count)
      hostCall(.close, descriptor)
    }

    var size: Int { max(hostCall(.lseek, descriptor, 0, Int(SEEK_END)), 0) }

    func read(_ count: Int, at offset: Int) -> Bytes {
      readWithoutLimit(count > 1 << 20 ? min(count, size) : count, at: offset)
    }

    /// A file in `/proc` has no size.
    func readWithoutLimit(_ count: Int, at offset: Int) -> Bytes {
      Bytes(capacity: count) { hostCall(.pread64, descriptor, $0, count, offset) }
    }

    func write(_ bytes: Bytes, at offset: Int) {
      let count: Int = bytes.withAddress {
        hostCall(.pwrite64, descriptor, $0, bytes.count, offset)
      }
      if count != bytes.count { giveUp(lacking: "room for a file in memory") }
    }

    func resize(to size: Int) {
      if hostCall(.ftruncate, descriptor, size) < 0 { giveUp(lacking: "room for a file in memory") }
    }

    /// Lends the file's bytes, without a copy.
    func withBytes<Value>(_ body: (UnsafeRawBufferPointer) -> Value) -> Value {
      let size: Int = size
      if size > mapping.count {
        hostCall(.munmap, mapping.lowerBound, mapping.count)
        let start: Int = hostCall(.mmap, 0, size, Int(PROT_READ), Int(MAP_SHARED), descriptor, 0)
        mapping = start < 0 ? 0..<0 : start..<start + size
      }
      // Safe: the mapping has at least so many bytes, and only this object ends it.
      let start = unsafe UnsafeRawPointer(bitPattern: mapping.lowerBound)
      return unsafe body(UnsafeRawBufferPointer(start: start, count: min(size, mapping.count)))
    }
  }

  extension [UInt8] {
    /// A path for a system call.
    init(path: String) { self = path.guestBytes + [0] }
  }
#endif
