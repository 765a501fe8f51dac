/// A socket for rtnetlink(7) or sock_diag(7).
///
/// It lists the interfaces, their addresses and the one route. None of them ever changes. It lists
/// no sockets, as on a Linux without that module, and so `ss` reads them from `/proc/net`.
final class NetlinkSocket: Socket {
  private typealias Attributes = [(kind: Int, value: Bytes)]

  private let isForRoutes: Bool
  private let port: Int
  private var groups: Int = 0
  private var replies: [Bytes] = []

  init(_ kind: SocketKind, isForRoutes: Bool, flags: Int, _ kernel: Kernel) {
    self.isForRoutes = isForRoutes
    port = kernel.process.id
    super.init(.AF_NETLINK, kind, flags: flags, kernel)
  }

  override var events: Int { POLLOUT | (replies.isEmpty ? 0 : POLLIN) }

  override func bind(to address: Bytes) throws(Errno) {
    try connect(to: address)
    groups = address.int32(at: 8)
  }

  override func connect(to address: Bytes) throws(Errno) {
    guard AddressFamily(of: address) == .AF_NETLINK, address.count >= 12 else { throw .einval }
  }

  override func address(ofPeer: Bool) -> Bytes {
    Bytes([AddressFamily.AF_NETLINK.rawValue] + (ofPeer ? [0, 0] : [port, groups]), size: 4)
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    guard let reply = replies.first else { throw .eagain }
    if !transfer.peeks { replies.removeFirst() }
    return deliver(reply, from: address(ofPeer: true), count, &transfer)
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) -> Int {
    guard bytes.count >= Nlmsghdr.size else { return bytes.count }
    let request: Nlmsghdr = Nlmsghdr(bytes: bytes)
    let isDump: Bool = request.nlmsg_flags & Netlink.NLM_F_DUMP != 0
    func message(_ kind: NetlinkMessage, _ body: Bytes) -> Bytes {
      let header: Nlmsghdr = Nlmsghdr(
        nlmsg_len: narrow(Nlmsghdr.size + body.count), nlmsg_type: narrow(kind.rawValue),
        nlmsg_flags: isDump && kind != .NLMSG_ERROR ? Netlink.NLM_F_MULTI : 0,
        nlmsg_seq: request.nlmsg_seq, nlmsg_pid: narrow(port))
      return header.bytes + body
    }
    do throws(Errno) {
      let body: Bytes = Bytes(bytes.prefix(Int(request.nlmsg_len)).dropFirst(Nlmsghdr.size))
      let items: Bytes = try answer(Int(request.nlmsg_type), body, isDump: isDump).flatMap(message)
      replies.append(items + (isDump ? message(.NLMSG_DONE, Bytes(zeros: 4)) : []))
      if !isDump, request.nlmsg_flags & Netlink.NLM_F_ACK != 0 {
        replies.append(message(.NLMSG_ERROR, Bytes(zeros: 4) + request.bytes))
      }
    } catch {
      replies.append(message(.NLMSG_ERROR, Bytes([-error.rawValue], size: 4) + request.bytes))
    }
    changed(POLLIN)
    return bytes.count
  }

  private func answer(_ type: Int, _ body: Bytes, isDump: Bool) throws(Errno)
    -> [(NetlinkMessage, Bytes)]
  {
    guard isForRoutes else { throw kernel.lack("sock_diag", .enoent, isRoutine: true) }
    // Of each four types, only the third one asks.
    guard type % 4 == 2 else { throw kernel.lack("the right to change its network", .eperm) }
    let all: [Interface] = Interface.all(of: kernel.machine)
    let hasAddresses: Bool = [.AF_UNSPEC, .AF_INET].contains(
      AddressFamily(rawValue: body.number(at: 0, size: 1)))
    switch NetlinkMessage(rawValue: type) {
    case .RTM_GETLINK where isDump: return all.map(Self.link)
    case .RTM_GETLINK:
      let name: String? = Self.attribute(Netlink.IFLA_IFNAME, in: body.dropFirst(Ifinfomsg.size))?
        .text()
      guard
        let found = all.first(where: {
          $0.index == Ifinfomsg(bytes: body).ifi_index || $0.name == name
        })
      else { throw .enodev }
      return [Self.link(of: found)]
    case .RTM_GETADDR where isDump && hasAddresses: return all.map(Self.address)
    case .RTM_GETROUTE where isDump && hasAddresses: return [Self.route(through: all[1])]
    // Any other list is empty.
    case _ where isDump: return []
    default: throw kernel.lack("the request \(type) of rtnetlink", .eopnotsupp)
    }
  }

  private static func attribute(_ kind: Int, in all: ArraySlice<UInt8>) -> Bytes? {
    var rest: Bytes = Bytes(all)
    while case let size = rest.number(at: 0, size: 2), size >= 4 {
      if rest.number(at: 2, size: 2) == kind { return Bytes(rest.prefix(size).dropFirst(4)) }
      rest = Bytes(rest.dropFirst(size.roundedUp(to: 4)))
    }
    return nil
  }

  private static func encode(_ attributes: Attributes) -> Bytes {
    attributes.flatMap { kind, value -> Bytes in
      let size: Int = 4 + value.count
      return (Bytes([size, kind], size: 2) + value).resized(to: size.roundedUp(to: 4))
    }
  }

  private static func link(of interface: Interface) -> (NetlinkMessage, Bytes) {
    let header: Ifinfomsg = Ifinfomsg(
      ifi_type: narrow(interface.linkKind), ifi_index: narrow(interface.index),
      ifi_flags: narrow(interface.flags | Netlink.IFF_LOWER_UP))
    let attributes: Attributes = [
      (Netlink.IFLA_IFNAME, interface.name.utf8 + [0]),
      (Netlink.IFLA_ADDRESS, interface.linkAddress),
      (Netlink.IFLA_MTU, Bytes([interface.maxPacketSize], size: 4)),
      (Netlink.IFLA_TXQLEN, Bytes([Interface.queueLength], size: 4)),
      (Netlink.IFLA_OPERSTATE, [Netlink.IF_OPER_UP]),
    ]
    return (.RTM_NEWLINK, header.bytes + encode(attributes))
  }

  private static func address(of interface: Interface) -> (NetlinkMessage, Bytes) {
    let header: Ifaddrmsg = Ifaddrmsg(
      ifa_family: narrow(AddressFamily.AF_INET.rawValue),
      ifa_prefixlen: narrow(Interface.prefixLength), ifa_flags: Netlink.IFA_F_PERMANENT,
      ifa_scope: interface.address.isLoopback ? Netlink.RT_SCOPE_HOST : 0,
      ifa_index: narrow(interface.index))
    let attributes: Attributes = [
      (Netlink.IFA_ADDRESS, interface.address.host), (Netlink.IFA_LOCAL, interface.address.host),
      (Netlink.IFA_LABEL, interface.name.utf8 + [0]),
    ]
    return (.RTM_NEWADDR, header.bytes + encode(attributes))
  }

  private static func route(through interface: Interface) -> (NetlinkMessage, Bytes) {
    let header: Rtmsg = Rtmsg(
      rtm_family: narrow(AddressFamily.AF_INET.rawValue),
      rtm_dst_len: narrow(Interface.prefixLength), rtm_table: Netlink.RT_TABLE_MAIN,
      rtm_protocol: Netlink.RTPROT_KERNEL, rtm_scope: Netlink.RT_SCOPE_LINK,
      rtm_type: Netlink.RTN_UNICAST)
    let attributes: Attributes = [
      (Netlink.RTA_DST, [interface.address.host[0], 0, 0, 0]),
      (Netlink.RTA_PREFSRC, interface.address.host),
      (Netlink.RTA_OIF, Bytes([interface.index], size: 4)),
    ]
    return (.RTM_NEWROUTE, header.bytes + encode(attributes))
  }
}
