import NocturneKit

/// A `sockaddr_in`. On the wire, it is a text such as `10.0.0.1:80`.
struct InternetAddress: Equatable, CustomStringConvertible {
  private static let size: Int = 16

  /// The highest byte first.
  let host: Bytes
  let port: Int

  init(sockaddr bytes: Bytes) throws(Errno) {
    guard bytes.count >= Self.size else { throw .einval }
    guard AddressFamily(of: bytes) == .AF_INET else { throw .eafnosupport }
    host = Bytes(bytes[4..<8])
    port = Int(bytes[2]) << 8 | Int(bytes[3])
  }

  /// The port may be left out.
  init(_ text: String) {
    let numbers: [Int] = text.split { $0 == "." || $0 == ":" }.compactMap { Int($0) } + [0]
    host = Bytes(Array(numbers.prefix(4)), size: 1)
    port = numbers[4]
  }

  init(_ json: JSON?) { self.init(json?.stringValue ?? "0.0.0.0") }

  var description: String { host.map { "\($0)" }.joined(separator: ".") + ":\(port)" }
  var json: JSON { JSON(description) }
  var isLoopback: Bool { host[0] == 127 }
  /// The host as a field `s_addr`.
  var word: UInt32 { narrow(host.number(at: 0)) }

  var sockaddr: Bytes {
    (Bytes([AddressFamily.AF_INET.rawValue, 0, port >> 8, port], size: 1) + host)
      .resized(to: Self.size)
  }

  /// The form in `/proc/net/tcp`.
  var procText: String {
    (Bytes(host.reversed()).hex + ":" + Bytes(sockaddr[2..<4]).hex).uppercased()
  }
}

extension AddressFamily {
  init?(of sockaddr: Bytes) {
    guard sockaddr.count >= 2 else { return nil }
    self.init(rawValue: sockaddr.number(at: 0, size: 2))
  }
}
