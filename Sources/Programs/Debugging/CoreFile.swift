import NocturneCPlatform
import NocturneHost
import NocturneLinux

/// The memory and the threads of a process, in the format of Linux's core dumps.
struct CoreFile {
  private enum NoteKind: Int {
    case thread = 1
    case auxiliaryVector = 6
  }

  /// The places in an `elf_prstatus`.
  private static let signalOffset: Int = 12
  private static let idOffset: Int = 32
  private static let registersOffset: Int = 112
  private static let statusSize: Int = 336

  private let memory: Memory
  private let notes: Bytes
  private let regions: [Region]

  /// - Parameter threads: The first one has stopped.
  init(of threads: [GuestThread], signal: Int) {
    memory = threads[0].process.memory
    notes = threads.reduce(Self.note(.auxiliaryVector, memory.auxiliaryVector)) { notes, thread in
      var status: Bytes = Bytes(zeros: Self.signalOffset) + Bytes([signal], size: 2)
      status = status.resized(to: Self.idOffset) + Bytes([thread.id], size: 4)
      status = status.resized(to: Self.registersOffset) + Bytes(words: thread.registers.words)
      return notes + Self.note(.thread, status.resized(to: Self.statusSize))
    }
    // gdb takes the code from the program's own files.
    regions = memory.regions.filter {
      $0.isReadable && $0.range.count < 1 << 36
        && ($0.source == nil || !$0.isExecutable)
    }
  }

  private static func note(_ kind: NoteKind, _ body: Bytes) -> Bytes {
    Bytes([5, body.count, kind.rawValue], size: 4) + Bytes("CORE".utf8).resized(to: 8) + body
  }

  /// Writes a new file, with holes for the pages that were never used.
  ///
  /// - Returns: The reason of a failure.
  func write(to path: String) -> String? {
    let descriptor: CInt = unsafe nocturne_open_new(path)  // Safe: the path is only read.
    guard descriptor >= 0 else { return FileError("write", path, code: descriptor).reason }
    defer { close(descriptor) }
    func put(_ bytes: Bytes, at offset: Int) -> Bool {
      lseek(descriptor, off_t(offset), SEEK_SET) >= 0
        && (try? FileSystem.writeAll(bytes, to: descriptor)) != nil
    }
    var offset: Int = ELFFile.headerSize + ELFFile.Segment.size * (regions.count + 1)
    var head: Bytes = ELFFile.header(.core, segmentCount: regions.count + 1)
    head += ELFFile.Segment.entry(.note, 0, offset: offset, address: 0, size: notes.count)
    offset = (offset + notes.count).roundedUp(to: Layout.pageSize)
    var isWritten: Bool = true
    for region in regions {
      let start: Int = region.range.lowerBound
      head += ELFFile.Segment.entry(
        .load, region.protection, offset: offset, address: start, size: region.range.count)
      for page in pages(of: region) where isWritten {
        isWritten = put(memory.readPrefix(Layout.pageSize, at: page), at: offset + page - start)
      }
      offset += region.range.count
    }
    isWritten = isWritten && put(head + notes, at: 0) && ftruncate(descriptor, off_t(offset)) == 0
    return isWritten ? nil : "the disk has refused it"
  }

  private func pages(of region: Region) -> [Int] {
    guard let source = region.source else { return memory.space.usedPages(in: region.range) }
    let end: Int =
      region.range.lowerBound + min(source.file.size - region.offset, region.range.count)
    return Array(stride(from: region.range.lowerBound, to: end, by: Layout.pageSize))
  }
}
