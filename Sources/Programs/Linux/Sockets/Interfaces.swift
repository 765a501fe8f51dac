/// A network interface. A node has `lo` and `eth0`.
private struct Interface {
  static let nameSize: Int = 16
  /// An `ifreq`.
  static let requestSize: Int = 40

  let index: Int
  let name: String
  let address: Bytes
  let isLoopback: Bool

  static func all(of machine: Machine) -> [Interface] {
    let own: Bytes = NetworkSocket.address(Machine.address(ofNode: machine.index))
    return [
      Interface(
        index: 1, name: "lo", address: NetworkSocket.address("127.0.0.1"), isLoopback: true),
      Interface(index: 2, name: "eth0", address: own, isLoopback: false),
    ]
  }

  /// It is up and running.
  var flags: Int { 0x41 | (isLoopback ? 0x8 : 0) }
  /// `ARPHRD_LOOPBACK` or `ARPHRD_ETHER`.
  var linkKind: Int { isLoopback ? 772 : 1 }
  var maxPacketSize: Int { isLoopback ? 65_536 : 1_500 }
  var ipAddress: Bytes { Bytes(address[4..<8]) }
  var linkAddress: Bytes { isLoopback ? Bytes(zeros: 6) : [2, 0] + ipAddress }
  var paddedName: Bytes { Bytes(name.utf8).resized(to: Self.nameSize) }
  static let prefixLength: Int = 8
}

/// The requests of `ioctl` about interfaces.
private enum InterfaceRequest: Int {
  case name = 0x8910
  case list = 0x8912
  case flags
  case address = 0x8915
  case mask = 0x891B
  case maxPacketSize = 0x8921
  case linkAddress = 0x8927
  case index = 0x8933
}

extension Kernel {
  /// Returns false for any other request.
  func describeInterface(request number: Int, at address: Int) throws(Errno) -> Bool {
    guard let request = InterfaceRequest(rawValue: number) else { return false }
    let all: [Interface] = Interface.all(of: machine)
    if request == .list {
      let records: Bytes = all.flatMap {
        ($0.paddedName + $0.address).resized(to: Interface.requestSize)
      }
      let buffer: Int = try memory.word(at: address + 8).bounded
      let room: Int = buffer == 0 ? records.count : try memory.int32(at: address).bounded
      let fitting: Bytes = Bytes(records.prefix(room - room % Interface.requestSize))
      try memory.storeIfWanted(fitting, at: buffer)
      try memory.store(int32: fitting.count, at: address)
      return true
    }
    let given: Bytes = try memory.read(Interface.requestSize, at: address)
    let found: Interface? = all.first {
      request == .name ? $0.index == given.int32(at: Interface.nameSize) : $0.name == given.text()
    }
    guard let found else { throw .enodev }
    let value: Bytes =
      switch request {
      case .name, .list, .index: Bytes([found.index], size: 4)
      case .flags: Bytes([found.flags], size: 2)
      case .address: found.address
      case .mask: NetworkSocket.address("255.0.0.0")
      case .maxPacketSize: Bytes([found.maxPacketSize], size: 4)
      case .linkAddress: Bytes([found.linkKind], size: 2) + found.linkAddress
      }
    try memory.store(found.paddedName + value, at: address)
    return true
  }
}

/// A socket for rtnetlink(7). It lists the interfaces and their addresses, as for `getifaddrs`.
final class NetlinkSocket: Socket {
  private enum MessageKind: Int {
    case done = 3
    case link = 16
    case getLinks = 18
    case address = 20
    case getAddresses = 22
  }

  private static let headerSize: Int = 16
  private static let isPartOfList: Int = 2

  private var replies: [Bytes] = []
  private let port: Int

  init(flags: Int, _ kernel: Kernel) {
    port = kernel.process.id
    super.init(.netlink, .raw, flags: flags, kernel)
  }

  override var events: Int { PollEvent.writable | (replies.isEmpty ? 0 : PollEvent.readable) }

  override func address(ofPeer: Bool) -> Bytes {
    Bytes([AddressFamily.netlink.rawValue, ofPeer ? 0 : port, 0], size: 4)
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    guard let reply = replies.first else { throw .eagain }
    if !transfer.peeks { replies.removeFirst() }
    return deliver(reply, from: address(ofPeer: true), count, &transfer)
  }

  override func write(_ request: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    guard request.count >= Self.headerSize else { throw .einval }
    func message(_ kind: MessageKind, _ body: Bytes) -> Bytes {
      Bytes([Self.headerSize + body.count], size: 4)
        + Bytes([kind.rawValue, Self.isPartOfList], size: 2)
        + Bytes([request.int32(at: 8), port], size: 4) + body
    }
    let all: [Interface] = Interface.all(of: kernel.machine)
    let family: Int = request.number(at: Self.headerSize, size: 1)
    var reply: Bytes = []
    switch MessageKind(rawValue: request.number(at: 4, size: 2)) {
    case .getLinks: reply = all.flatMap { message(.link, Self.link(of: $0)) }
    case .getAddresses where family != AddressFamily.internet6.rawValue:
      reply = all.flatMap { message(.address, Self.address(of: $0)) }
    default: break  // Any other list is empty.
    }
    replies.append(reply + message(.done, Bytes(zeros: 4)))
    changed(PollEvent.readable)
    return request.count
  }

  /// Values in the order of their kinds' numbers, which begin at 1. An empty one is left out.
  private static func attributes(_ values: [Bytes]) -> Bytes {
    zip(values, 1...).flatMap { value, kind -> Bytes in
      let size: Int = 4 + value.count
      return value.isEmpty
        ? [] : (Bytes([size, kind], size: 2) + value).resized(to: size.roundedUp(to: 4))
    }
  }

  /// An `ifinfomsg` with the link's address, name and MTU.
  private static func link(of interface: Interface) -> Bytes {
    let name: Bytes = Bytes(interface.name.utf8) + [0]
    return Bytes([interface.linkKind << 16, interface.index, interface.flags, 0], size: 4)
      + attributes([interface.linkAddress, [], name, Bytes([interface.maxPacketSize], size: 4)])
  }

  /// An `ifaddrmsg` of a permanent address, which is also the local one, with its label.
  private static func address(of interface: Interface) -> Bytes {
    let name: Bytes = Bytes(interface.name.utf8) + [0]
    return Bytes([AddressFamily.internet.rawValue, Interface.prefixLength, 0x80, 0], size: 1)
      + Bytes([interface.index], size: 4)
      + attributes([interface.ipAddress, interface.ipAddress, name])
  }
}
