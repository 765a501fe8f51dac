import NocturneHost
import NocturneKit
import NocturneLinux

/// The packets of gdb's remote protocol, over a Unix socket.
///
/// - Source: The GDB manual, appendix E.
final class GDBConnection {
  private static let start: UInt8 = UInt8(ascii: "$")
  private static let end: UInt8 = UInt8(ascii: "#")
  private static let escape: UInt8 = UInt8(ascii: "}")
  private static let interrupt: UInt8 = 0x03
  private static let addressSize: Int = 110
  private static let streamKind: CInt = 1

  private let listener: CInt
  private var stream: CInt = -1
  private var received: Bytes = []
  /// Whether the conversation has begun.
  private(set) var hasAsked: Bool = false

  /// Returns nil if it cannot listen there.
  init?(at path: String) {
    listener = socket(AF_UNIX, Self.streamKind, 0)
    let address: Bytes = Bytes([Int(AF_UNIX)], size: 2) + path.utf8 + [0]
    // Safe: bind reads only the bytes of the address.
    let result: CInt = unsafe address.withUnsafeBytes { bytes in
      unsafe bind(
        listener, bytes.assumingMemoryBound(to: sockaddr.self).baseAddress, socklen_t(bytes.count))
    }
    guard address.count <= Self.addressSize, result == 0, listen(listener, 1) == 0 else {
      return nil
    }
  }

  deinit {
    close(listener)
    close(stream)
  }

  /// Waits until gdb has connected. Returns false if it cannot.
  @discardableResult
  func awaitGDB() -> Bool {
    while stream < 0 {
      stream = accept(listener, nil, nil)
      if stream < 0, errno != EINTR { return false }
    }
    return true
  }

  /// While the program runs, gdb writes only for Ctrl-C, apart from its receipts.
  var hasInterrupt: Bool {
    var buffer: Bytes = Bytes(zeros: 16)
    // Safe: the buffer has that size.
    let count: Int = unsafe recv(stream, &buffer, 16, CInt(MSG_PEEK | MSG_DONTWAIT))
    return (received + buffer.prefix(max(count, 0))).contains(Self.interrupt)
  }

  /// Waits for gdb's next packet. Returns nil if gdb has gone.
  func receive() -> String? {
    guard awaitGDB() else { return nil }
    hasAsked = true
    var buffer: Bytes = Bytes(zeros: 4_096)
    while true {
      received = Bytes(received.drop { $0 != Self.start })
      // Two digits of a checksum follow the end.
      if let end = received.firstIndex(of: Self.end), end + 2 < received.count {
        defer { received.removeFirst(end + 3) }
        try? FileSystem.writeAll(Bytes("+".utf8), to: stream)
        return String(decoding: received[1..<end], as: UTF8.self)
      }
      let count: Int = unsafe read(stream, &buffer, 4_096)  // Safe: the buffer has that size.
      guard count > 0 || count < 0 && errno == EINTR else { return nil }
      received += buffer.prefix(max(count, 0))
    }
  }

  func send(_ body: some Sequence<UInt8>) {
    let escaped: Bytes = body.flatMap {
      "#$*}".utf8.contains($0) ? [Self.escape, $0 ^ 0x20] : [$0]
    }
    let sum: Bytes = [escaped.reduce(0, &+)]
    try? FileSystem.writeAll([Self.start] + escaped + [Self.end] + sum.hex.utf8, to: stream)
  }
}
