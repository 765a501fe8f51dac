import NocturneKit

/// An IPv4 address.
package struct IPAddress: Equatable, CustomStringConvertible {
  private let bits: UInt32

  static let any = Self(bits: 0)
  static let loopback = Self(bits: 0x7F00_0001)
  /// The address of node 0, which is 10.0.0.1.
  private static let first: UInt32 = 0x0A00_0001

  var isLoopback: Bool { bits >> 24 == 127 }
  var isBroadcastOrMulticast: Bool { bits >> 24 >= 224 }

  package var description: String {
    [24, 16, 8, 0].map { "\(bits >> $0 & 255)" }.joined(separator: ".")
  }

  /// The node with this address, if it is one of the first `count`.
  func node(among count: Int) -> NodeID? {
    bits &- Self.first < count ? NodeID(Int(bits - Self.first)) : nil
  }
}

extension IPAddress {
  package init(of node: NodeID) { bits = Self.first + UInt32(node.index) }

  fileprivate init(bytes: [UInt8]) { bits = bytes.reduce(0) { $0 << 8 | UInt32($1) } }
}

/// An address with a port, written as `10.0.0.1:80`.
struct Endpoint: Equatable {
  var address = IPAddress.any
  var port: UInt16 = 0

  var json: JSON { JSON("\(address):\(port)") }

  /// Whether a socket that is bound here gets what is sent to `other`.
  func covers(_ other: Endpoint) -> Bool {
    port == other.port && (address == .any || address == other.address)
  }
}

extension Endpoint {
  init(_ json: JSON) throws(WireError) {
    let halves = try json.string("an address").split(separator: ":")
    let bytes = halves.first?.split(separator: ".").map { UInt8($0) } ?? []
    guard halves.count == 2, let port = UInt16(halves[1]), bytes.count == 4, !bytes.contains(nil)
    else { throw json.error("an address has the form \"10.0.0.1:80\"") }
    self.init(address: IPAddress(bytes: bytes.compactMap(\.self)), port: port)
  }
}
