import NocturneKit

/// The sockets of a node.
struct Network {
  /// Those that the engine keeps, by their numbers there.
  fileprivate var sockets: [NetworkSocket?] = []
  /// The numbers that closed sockets have left.
  fileprivate var freeNumbers: [Int] = []
  /// The Unix sockets that have been bound.
  var localNames: [LocalSocket.Name: LocalSocket] = [:]

  var openSockets: [NetworkSocket] { sockets.compactMap(\.self) }

  fileprivate mutating func free(_ number: Int) {
    sockets[number] = nil
    freeNumbers.append(number)
  }

  func take(news: [JSON]) {
    for item in news {
      let parts: [JSON] = item.parts
      sockets[parts[0].int]?.take(readiness: parts[1].int, room: parts[2].int, parts[3].bytesValue)
    }
  }
}

/// A TCP or UDP socket. The engine has all its rules, and sends news of what would not block.
final class NetworkSocket: Socket {
  /// A datagram with its addresses.
  private typealias Datagram = (bytes: Bytes, sender: InternetAddress, receiver: InternetAddress?)

  // The bits of the news, besides `POLLERR` and `POLLHUP`.
  private static let canReceive: Int = 1
  private static let canSend: Int = 2
  private static let hasArrival: Int = 4
  private static let nameServer: InternetAddress = InternetAddress("127.0.0.1:53")
  private static let maxDatagramSize: Int = 65_507

  private let number: Int
  private var readiness: Int
  /// The bytes that a stream will surely take. On loopback there are none, so each call is asked.
  private var room: Int = 0
  /// Whether a `connect` has begun whose result the program has not got from that call.
  private var isConnecting: Bool = false
  private var received: ByteQueue = ByteQueue()
  /// A datagram at which the program has only looked.
  private var peeked: Datagram?
  /// The start of a datagram, after `MSG_MORE`.
  private var corked: (bytes: Bytes, address: Bytes)?
  /// The effect of `shutdown` on a UDP socket.
  private var hasStopped: (reading: Bool, writing: Bool) = (false, false)

  /// Makes the kernel's side of a socket, for a following `open` or `accept`.
  private init(reserving kind: SocketKind, flags: Int, _ kernel: Kernel) {
    number = kernel.network.freeNumbers.popLast() ?? kernel.network.sockets.count
    if number == kernel.network.sockets.count { kernel.network.sockets.append(nil) }
    readiness = Self.canSend | (kind == .SOCK_STREAM ? Self.canReceive | POLLHUP : 0)
    super.init(.AF_INET, kind, flags: flags, kernel)
    kernel.network.sockets[number] = self
  }

  convenience init(_ kind: SocketKind, flags: Int, _ kernel: Kernel) {
    self.init(reserving: kind, flags: flags, kernel)
    post("open", [JSON(kind == .SOCK_STREAM ? "tcp" : "udp")])
  }

  fileprivate func take(readiness new: Int, room: Int, _ bytes: Bytes) {
    let gained: Int = new & ~readiness
    let hasBroken: Bool = gained.has(POLLERR | POLLHUP)
    readiness = new & ~Self.hasArrival
    self.room = room
    received.append(bytes)
    if !bytes.isEmpty || gained.has(Self.canReceive | Self.hasArrival) || hasBroken {
      changed(POLLIN)
    }
    if gained.has(Self.canSend) || hasBroken { changed(POLLOUT) }
  }

  private func post(_ name: String, _ values: [JSON] = []) {
    kernel.engine.post(socketCall: [JSON(name), JSON(number)] + values)
  }

  @discardableResult
  private func ask(_ name: String, _ values: [JSON] = []) throws(Errno) -> JSON {
    post(name, values)
    let answer: Engine.Answer = kernel.engine.askSockets()
    kernel.network.take(news: answer.news)
    if let lack = answer.lack { throw kernel.lack(lack, answer.error ?? .enetunreach) }
    return try answer.result()
  }

  // MARK: Reading and writing

  override var events: Int {
    let isReady: Bool = readiness.has(Self.canReceive)
    let hasEnded: Bool = kind == .SOCK_STREAM ? isReady && !isListening : hasStopped.reading
    let hasInput: Bool = isReady || hasEnded || !received.isEmpty || peeked != nil
    return (hasInput ? POLLIN : 0) | (readiness.has(Self.canSend) ? POLLOUT : 0)
      | (hasEnded ? POLLRDHUP : 0) | readiness & (POLLERR | POLLHUP)
      | (hasStopped == (true, true) ? POLLHUP : 0)
  }

  override var unreadCount: Int? {
    kind == .SOCK_STREAM ? received.count : (try? nextDatagram())?.bytes.count ?? 0
  }

  private func nextDatagram() throws(Errno) -> Datagram {
    if let peeked { return peeked }
    guard readiness.has(Self.canReceive) else { throw .eagain }
    let parts: [JSON] = try ask("recv").parts
    let datagram: Datagram = (
      parts[0].bytesValue, InternetAddress(parts[1]),
      parts.dropFirst(2).first.map(InternetAddress.init)
    )
    peeked = datagram
    return datagram
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    if transfer.flags.has(MSG_ERRQUEUE) { return try readError(count, &transfer) }
    if kind == .SOCK_DGRAM { return try readDatagram(count, &transfer) }
    if isListening { throw .enotconn }
    if received.isEmpty, count > 0 {
      guard readiness.has(Self.canReceive) else { throw .eagain }
      try ask("recv")
    }
    let bytes: Bytes = received.take(count, peeks: transfer.peeks)
    if !transfer.peeks, !bytes.isEmpty { post("consume", [JSON(bytes.count)]) }
    return bytes
  }

  private func readDatagram(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    let datagram: Datagram
    do { datagram = try nextDatagram() } catch {
      if error == .eagain, hasStopped.reading, blocks(flags: transfer.flags) { return [] }
      throw error
    }
    if !transfer.peeks { peeked = nil }
    if let own = datagram.receiver {
      let info = InPktinfo(
        ipi_ifindex: own.isLoopback ? 1 : 2, ipi_spec_dst: own.word, ipi_addr: own.word)
      transfer.controls.append(ControlMessage(.IP_PKTINFO, info.bytes))
    }
    return deliver(datagram.bytes, from: datagram.sender.sockaddr, count, &transfer)
  }

  /// Gives the start of a datagram that has reached no socket.
  private func readError(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    let parts: [JSON] = try ask("recverr").parts
    let peer: InternetAddress = InternetAddress(parts[1])
    // It has come by ICMP, whose type and code say that the port is unreachable.
    let error = SockExtendedErr(
      ee_errno: narrow(Errno.econnrefused.rawValue), ee_origin: 2, ee_type: 3, ee_code: 3)
    let reporter: Bytes = (Bytes([AddressFamily.AF_INET.rawValue], size: 4) + peer.host).resized(
      to: 16)
    transfer.controls.append(ControlMessage(.IP_RECVERR, error.bytes + reporter))
    return deliver(parts[0].bytesValue, from: peer.sockaddr, count, &transfer)
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    if kind == .SOCK_DGRAM {
      try sendDatagram(bytes, transfer)
      return bytes.count
    }
    // A reader on this machine may have made room, in a call that needed no answer.
    if !readiness.has(Self.canSend), kernel.engine.unsentBytes > 0 { try ask("poll") }
    guard readiness.has(Self.canSend) || isListening else { throw .eagain }
    guard bytes.count < room, kernel.engine.unsentBytes < Kernel.maxTransfer else {
      return try ask("send", [JSON(bytes: bytes)]).int
    }
    room -= bytes.count
    post("send", [JSON(bytes: bytes)])
    return bytes.count
  }

  private func sendDatagram(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) {
    if hasStopped.writing { throw .epipe }
    let (start, address): (Bytes, Bytes) = corked.take() ?? ([], transfer.address)
    guard start.count + bytes.count <= Self.maxDatagramSize else { throw .emsgsize }
    let receiver: [JSON] = address.isEmpty ? [] : [try destination(address)]
    if transfer.flags.has(MSG_MORE) || self[.UDP_CORK] != 0 {
      corked = (start + bytes, address)
    } else {
      try ask("send", [JSON(bytes: start + bytes)] + receiver)
    }
  }

  override func close() {
    kernel.network.free(number)
    // The other end may be on this machine, and must learn of it at once.
    if room == 0, kind == .SOCK_STREAM { _ = try? ask("close") } else { post("close") }
  }

  // MARK: Connections

  override func bind(to given: Bytes) throws(Errno) {
    var address: Bytes = given
    // Linux takes zeros for any address.
    if given.prefix(2).allSatisfy({ $0 == 0 }), given.dropFirst(4).prefix(4).allSatisfy({ $0 == 0 })
    {
      address[0] = narrow(AddressFamily.AF_INET.rawValue)
    }
    do { try ask("bind", [InternetAddress(sockaddr: address).json]) } catch {
      throw error == .eaddrnotavail && self[.IP_FREEBIND] != 0
        ? kernel.lack("IP_FREEBIND", error) : error
    }
  }

  override func listen() throws(Errno) {
    try ask("listen")
    isListening = true
  }

  override func connect(to address: Bytes) throws {
    if kind == .SOCK_DGRAM, AddressFamily(of: address) == .AF_UNSPEC {
      try ask("disconnect")
      return
    }
    let isFirst: Bool = !isConnecting
    if isFirst {
      do throws(Errno) { try ask("connect", [destination(address)]) } catch {
        guard error == .einprogress else { throw error }
        isConnecting = true
        if flags.has(O_NONBLOCK) { throw error }
      }
      guard isConnecting else { return }
    }
    guard readiness.has(Self.canSend) else {
      try waitIfBlocking(isWriting: true)
      throw flags.has(O_NONBLOCK) ? Errno.ealready : .einprogress
    }
    isConnecting = false
    try ask("error")
    // The program has taken the error of the attempt in another way.
    if !isFirst, readiness.has(POLLHUP), (try? ask("getpeername")) == nil {
      throw Errno.econnaborted
    }
  }

  private func destination(_ sockaddr: Bytes) throws(Errno) -> JSON {
    let address: InternetAddress = try InternetAddress(sockaddr: sockaddr)
    // The C library asks this server if it has no other. A program's own server may have the port.
    if address == Self.nameServer { kernel.engine.report(lack: "DNS") }
    return address.json
  }

  override func accept(flags: Int) throws(Errno) -> (socket: Socket, peer: Bytes) {
    if kind == .SOCK_DGRAM { throw .eopnotsupp }
    if isListening, !readiness.has(Self.canReceive) { throw .eagain }
    let new: NetworkSocket = NetworkSocket(reserving: .SOCK_STREAM, flags: flags, kernel)
    new.options = options
    do { return (new, InternetAddress(try ask("accept", [JSON(new.number)])).sockaddr) } catch {
      kernel.network.free(new.number)
      throw error
    }
  }

  override func address(ofPeer: Bool) throws(Errno) -> Bytes {
    InternetAddress(try ask(ofPeer ? "getpeername" : "getsockname")).sockaddr
  }

  override func shutDown(reading: Bool, writing: Bool) throws(Errno) {
    // This happens even if the call fails for lack of a peer.
    if kind == .SOCK_DGRAM {
      hasStopped = (hasStopped.reading || reading, hasStopped.writing || writing)
      changed()
    }
    try ask("shutdown", [JSON(reading && writing ? "both" : reading ? "read" : "write")])
    if reading { isListening = false }
  }

  override func takeError() -> Errno? {
    do { try ask("error") } catch { return error }
    return nil
  }

  // MARK: Options and state

  override func apply(_ option: SocketOption) {
    if option == .UDP_CORK, corked != nil { try? sendDatagram([], Transfer()) }
    guard option.effect == .inEngine else { return }
    let setting: Int =
      switch option {
      // Only a lingering time of zero has an effect.
      case .SO_LINGER: self[option] != 0 && options[option]?.int32(at: 4) == 0 ? 0 : 1
      case .SO_SNDBUF, .SO_RCVBUF: self[option] / 2
      default: self[option]
      }
    let values: [JSON] = [JSON("\(option)"), JSON(setting)]
    // The answer has the room in the new buffer.
    if option == .SO_SNDBUF {
      _ = try? ask("setsockopt", values)
    } else {
      post("setsockopt", values)
    }
  }

  private var engineStatus: JSON? { try? ask("status") }

  override var unsentCount: Int { engineStatus?["unacknowledged"]?.int ?? 0 }

  override func state(for option: SocketOption) -> Bytes? {
    guard option == .TCP_INFO || option == .TCP_MAXSEG, let status = engineStatus else {
      return nil
    }
    func field<Field: FixedWidthInteger>(_ name: String) -> Field { narrow(status[name]?.int ?? 0) }
    let peer: InternetAddress = InternetAddress(status["peer"])
    let packetSize: Int = peer.isLoopback ? 65_535 : 1_500
    // The headers take 52 bytes. Without a peer, Linux names the default of RFC 9293.
    let most: Int = peer.port == 0 ? 536 : packetSize - 52
    let size: Int = self[.TCP_MAXSEG] > 0 ? min(self[.TCP_MAXSEG], most) : most
    if option == .TCP_MAXSEG { return Bytes([size], size: 4) }
    let info: TCPInfo = TCPInfo(
      tcpi_state: field("state"), tcpi_retransmits: field("backoff"),
      tcpi_backoff: field("backoff"), tcpi_rto: field("timeout"), tcpi_snd_mss: narrow(size),
      tcpi_rcv_mss: narrow(size), tcpi_unacked: narrow((field("unacknowledged") + size - 1) / size),
      tcpi_pmtu: narrow(packetSize), tcpi_rtt: field("roundTrip"), tcpi_rttvar: field("deviation"),
      tcpi_snd_ssthresh: narrow(Int(Int32.max)), tcpi_snd_cwnd: 10)
    return info.bytes
  }

  /// Its line in `/proc/net`, after the number; nil if it has no address.
  var procLine: String? {
    guard let status = engineStatus, InternetAddress(status["local"]).port != 0,
      kind == .SOCK_DGRAM || isListening || InternetAddress(status["peer"]).port != 0
    else { return nil }
    func digits(_ number: Int, _ size: Int) -> String {
      Bytes(Bytes([number], size: size).reversed()).hex.uppercased()
    }
    let fields: [String] = [
      InternetAddress(status["local"]).procText, InternetAddress(status["peer"]).procText,
      digits(status["state"]?.int ?? 0, 1),
      digits(status["unacknowledged"]?.int ?? 0, 4) + ":" + digits(received.count, 4),
      "00:00000000 00000000 \(kernel.machine.userID) 0 \(inode) 1 0000000000000000",
    ]
    return fields.joined(separator: " ")
  }
}
