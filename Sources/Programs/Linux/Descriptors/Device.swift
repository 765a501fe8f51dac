/// A file in `/dev`, or the program's standard output and error.
final class Device: OpenFile {
  enum Kind: String, CaseIterable {
    case null, zero, full, random, urandom
    case log = "console"
  }

  /// The number of a pseudo-terminal. For such a device, the C library writes each line at once,
  /// so that its fact comes in time. `isatty` is still false.
  private static let terminalNumber: Int = 136 << 8

  let kind: Kind

  init(_ kind: Kind, flags: Int = O_RDWR, _ kernel: Kernel) {
    self.kind = kind
    super.init(flags: flags, kernel)
  }

  override var path: String { "/dev/" + kind.rawValue }

  override func status() -> FileStatus {
    var status: FileStatus = kernel.status(.device, permissions: 0o666)
    let minor: Int = [Kind.null, .zero, .full, .random, .urandom].firstIndex(of: kind) ?? 0
    status.device = kind == .log ? Self.terminalNumber : 1 << 8 | [3, 5, 7, 8, 9][minor]
    status.inode = status.device
    status.volume = .generated
    return status
  }

  override func reopened(flags: Int) -> OpenFile { Device(kind, flags: flags, kernel) }

  override func read(_ count: Int, _ transfer: inout Transfer) -> Bytes {
    switch kind {
    case .null, .log: []
    case .zero, .full: Bytes(zeros: count)
    case .random, .urandom: kernel.randomBytes(count)
    }
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    if kind == .full { throw .enospc }
    guard kind == .log else { return bytes.count }
    kernel.engine.log(bytes)
    return bytes.count
  }

  override func mappedSource(isShared: Bool) throws(Errno) -> MappedSource? {
    guard kind == .zero else { throw .enodev }
    return nil
  }
}
