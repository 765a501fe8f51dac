/// A network interface. A node has `lo` and `eth0`.
struct Interface {
  static let prefixLength: Int = 8
  static let queueLength: Int = 1_000
  fileprivate static let nameSize: Int = 16
  /// An `ifreq`.
  fileprivate static let requestSize: Int = 40

  let index: Int
  let name: String
  let address: InternetAddress

  static func all(of machine: Machine) -> [Interface] {
    [
      Interface(index: 1, name: "lo", address: InternetAddress("127.0.0.1")),
      Interface(
        index: 2, name: "eth0", address: InternetAddress(Machine.address(ofNode: machine.index))),
    ]
  }

  /// `IFF_UP` and `IFF_RUNNING`, and perhaps `IFF_LOOPBACK`.
  var flags: Int { 0x41 | (address.isLoopback ? 0x8 : 0) }
  /// `ARPHRD_LOOPBACK` or `ARPHRD_ETHER`.
  var linkKind: Int { address.isLoopback ? 772 : 1 }
  var maxPacketSize: Int { address.isLoopback ? 65_536 : 1_500 }
  var linkAddress: Bytes { address.isLoopback ? Bytes(zeros: 6) : [2, 0] + address.host }
  fileprivate var paddedName: Bytes { Bytes(name.utf8).resized(to: Self.nameSize) }
}

extension Kernel {
  func describeInterface(_ request: InterfaceRequest, at address: Int) throws(Errno) -> Int {
    let all: [Interface] = Interface.all(of: machine)
    if request == .SIOCGIFCONF {
      let records: Bytes = all.flatMap {
        ($0.paddedName + $0.address.sockaddr).resized(to: Interface.requestSize)
      }
      let buffer: Int = try memory.word(at: address + 8).bounded
      let room: Int = buffer == 0 ? records.count : try memory.int32(at: address).bounded
      let fitting: Bytes = Bytes(records.prefix(room - room % Interface.requestSize))
      try memory.storeIfWanted(fitting, at: buffer)
      return try memory.store(int32: fitting.count, at: address)
    }
    let given: Bytes = try memory.read(Interface.requestSize, at: address)
    let found: Interface? = all.first {
      request == .SIOCGIFNAME
        ? $0.index == given.int32(at: Interface.nameSize) : $0.name == given.text()
    }
    guard let found else { throw .enodev }
    let value: Bytes =
      switch request {
      case .SIOCGIFNAME, .SIOCGIFCONF, .SIOCGIFINDEX: Bytes([found.index], size: 4)
      case .SIOCGIFFLAGS: Bytes([found.flags], size: 2)
      case .SIOCGIFADDR, .SIOCGIFDSTADDR: found.address.sockaddr
      case .SIOCGIFBRDADDR: InternetAddress("0.0.0.0").sockaddr
      case .SIOCGIFNETMASK: InternetAddress("255.0.0.0").sockaddr
      case .SIOCGIFMTU: Bytes([found.maxPacketSize], size: 4)
      case .SIOCGIFHWADDR: Bytes([found.linkKind], size: 2) + found.linkAddress
      case .SIOCGIFTXQLEN: Bytes([Interface.queueLength], size: 4)
      }
    return try memory.store(found.paddedName + value, at: address)
  }
}
