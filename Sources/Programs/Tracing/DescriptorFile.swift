#if os(Linux) && arch(x86_64)
  import NocturneHost
  import NocturneLinux

  /// An open file of the host. All traced processes share its descriptor.
  final class DescriptorFile: MemoryFile {
    private static let nextData: Int = 3
    private static let nextHole: Int = 4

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
      if count != bytes.count { giveUp(lacking: "memory") }
    }

    func resize(to size: Int) { hostCall(.ftruncate, descriptor, size) }

    /// Lends the file's bytes, without a copy.
    func withBytes<Value>(_ body: (UnsafeRawBufferPointer) -> Value) -> Value {
      let size: Int = size
      if size > mapping.count {
        hostCall(.munmap, mapping.lowerBound, mapping.count)
        let start: Int = hostCall(.mmap, 0, size, Protection.read, MapFlag.shared, descriptor, 0)
        mapping = start < 0 ? 0..<0 : start..<start + size
      }
      // Safe: the mapping has at least so many bytes, and only this object ends it.
      let start = unsafe UnsafeRawPointer(bitPattern: mapping.lowerBound)
      return unsafe body(UnsafeRawBufferPointer(start: start, count: min(size, mapping.count)))
    }

    func differences(from other: any MemoryFile) -> [Range<Int>] {
      guard let other = other as? DescriptorFile else { return [] }
      // Safe: each page is within both buffers.
      return unsafe withBytes { own in
        unsafe other.withBytes { known in
          var runs: [Range<Int>] = []
          for page in pages(upTo: min(own.count, known.count)) {
            guard let first = own.baseAddress, let second = known.baseAddress,
              unsafe memcmp(first + page.lowerBound, second + page.lowerBound, page.count) != 0
            else { continue }
            let start: Int =
              runs.last?.upperBound == page.lowerBound
              ? runs.removeLast().lowerBound : page.lowerBound
            runs.append(start..<page.upperBound)
          }
          return runs
        }
      }
    }

    /// The pages that are no holes. Reading a hole would give it memory.
    private func pages(upTo size: Int) -> [Range<Int>] {
      var pages: [Range<Int>] = []
      while case let start = hostCall(
        .lseek, descriptor, pages.last?.upperBound ?? 0, Self.nextData), 0..<size ~= start
      {
        let end: Int = min(hostCall(.lseek, descriptor, start, Self.nextHole), size)
        pages += stride(from: start, to: end, by: Layout.pageSize).map {
          $0..<min($0 + Layout.pageSize, end)
        }
      }
      return pages
    }
  }

  extension [UInt8] {
    /// A path for a system call.
    init(path: String) { self = path.guestBytes + [0] }
  }
#endif
