import NocturneKit

/// The sockets of a node.
struct Network {
  /// Those that the engine keeps, by their numbers there.
  fileprivate var sockets: [NetworkSocket?] = []
  /// The Unix sockets that have been bound.
  var localNames: [LocalSocket.Name: LocalSocket] = [:]

  func take(news: [JSON]) {
    for item in news {
      let parts: [JSON] = item.parts
      sockets[parts[0].int]?.take(readiness: parts[1].int, room: parts[2].int, parts[3].bytesValue)
    }
  }
}

/// A TCP or UDP socket. The engine has all its rules, and sends news of what would not block.
final class NetworkSocket: Socket {
  private static let canReceive: Int = 1
  private static let canSend: Int = 2
  private static let addressSize: Int = 16
  private static let portOfDNS: Int = 53

  private let number: Int
  private var readiness: Int
  /// The bytes that a stream will surely take.
  private var room: Int = 0
  /// Whether a blocking `connect` has begun. A signal may let that call start again.
  private var isConnecting: Bool = false
  private var received: ByteQueue = ByteQueue()
  /// A datagram at which the program has only looked.
  private var peeked: (bytes: Bytes, sender: Bytes)?
  /// The events of an error or a hang-up; nil until the engine is asked after the latest news.
  private var troubles: Int?

  /// Makes the kernel's side of a socket, for a following `open` or `accept`.
  private init(reserving kind: SocketKind, flags: Int, _ kernel: Kernel) {
    if !kernel.network.sockets.contains(where: { $0 == nil }) { kernel.network.sockets.append(nil) }
    number = kernel.network.sockets.firstIndex { $0 == nil } ?? 0
    readiness = Self.canSend | (kind == .stream ? Self.canReceive : 0)
    super.init(.internet, kind, flags: flags, kernel)
    kernel.network.sockets[number] = self
  }

  convenience init(_ kind: SocketKind, flags: Int, _ kernel: Kernel) {
    self.init(reserving: kind, flags: flags, kernel)
    post("open", [JSON(kind == .stream ? "tcp" : "udp")])
  }

  fileprivate func take(readiness new: Int, room: Int, _ bytes: Bytes) {
    let gained: Int = new & ~readiness
    let hasBroken: Bool = self.room > 0 && room == 0 && new == Self.canReceive | Self.canSend
    if !bytes.isEmpty || gained.has(Self.canReceive) || hasBroken { changed(PollEvent.readable) }
    if gained.has(Self.canSend) || hasBroken { changed(PollEvent.writable) }
    readiness = new
    self.room = room
    troubles = nil
    received.append(bytes)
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
    let hasEnded: Bool = isReady && kind == .stream && !isListening
    // A stream with room can still send, and so has neither.
    if troubles == nil, isReady, !isListening, room == 0 { troubles = (try? ask("poll"))?.int }
    return (isReady || !received.isEmpty || peeked != nil ? PollEvent.readable : 0)
      | (readiness.has(Self.canSend) ? PollEvent.writable : 0)
      | (hasEnded ? PollEvent.peerHasEnded : 0) | (troubles ?? 0)
  }

  override var unreadCount: Int? {
    kind == .stream ? received.count : (try? nextDatagram())?.bytes.count ?? 0
  }

  private func nextDatagram() throws(Errno) -> (bytes: Bytes, sender: Bytes) {
    if let peeked { return peeked }
    guard readiness.has(Self.canReceive) else { throw .eagain }
    let parts: [JSON] = try ask("recv").parts
    let datagram: (bytes: Bytes, sender: Bytes) = (
      parts[0].bytesValue, Self.address(from: parts[1])
    )
    peeked = datagram
    return datagram
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    if kind == .datagrams {
      let (bytes, sender) = try nextDatagram()
      if !transfer.peeks { peeked = nil }
      return deliver(bytes, from: sender, count, &transfer)
    }
    if isListening { throw .enotconn }
    if received.isEmpty, count > 0 {
      guard readiness.has(Self.canReceive) else { throw .eagain }
      try ask("recv")
    }
    let bytes: Bytes = received.take(count, peeks: transfer.peeks)
    if !transfer.peeks, !bytes.isEmpty { post("consume", [JSON(bytes.count)]) }
    return bytes
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    guard readiness.has(Self.canSend) || isListening else { throw .eagain }
    var values: [JSON] = [JSON(bytes: bytes)]
    if kind == .datagrams, !transfer.address.isEmpty {
      values.append(try destination(transfer.address))
    }
    guard bytes.count < room, kernel.engine.unsentBytes < Kernel.maxTransfer else {
      return try ask("send", values).int
    }
    room -= bytes.count
    post("send", values)
    return bytes.count
  }

  override func close() {
    post("close")
    kernel.network.sockets[number] = nil
  }

  // MARK: Connections

  override func bind(to address: Bytes) throws(Errno) { try ask("bind", [Self.text(of: address)]) }

  override func listen() throws(Errno) {
    try ask("listen")
    isListening = true
  }

  override func connect(to address: Bytes) throws(Errno) {
    if !isConnecting {
      // The C library dissolves an association in this way, while it sorts addresses.
      if kind == .datagrams, address.count >= 2, address.number(at: 0, size: 2) == 0 { return }
      do { try ask("connect", [destination(address)]) } catch {
        guard error == .einprogress, !flags.has(OpenFlag.nonblocking) else { throw error }
        isConnecting = true
      }
      guard isConnecting else { return }
    }
    guard readiness.has(Self.canSend) else {
      try waitIfBlocking(isWriting: true)
      throw .einprogress
    }
    isConnecting = false
    try ask("error")
  }

  override func accept(flags: Int) throws(Errno) -> (socket: Socket, peer: Bytes) {
    if kind == .datagrams { throw .eopnotsupp }
    if isListening, !readiness.has(Self.canReceive) { throw .eagain }
    let new: NetworkSocket = NetworkSocket(reserving: .stream, flags: flags, kernel)
    new.options = options
    do { return (new, Self.address(from: try ask("accept", [JSON(new.number)]))) } catch {
      kernel.network.sockets[new.number] = nil
      throw error
    }
  }

  override func address(ofPeer: Bool) throws(Errno) -> Bytes {
    Self.address(from: try ask(ofPeer ? "getpeername" : "getsockname"))
  }

  override func shutDown(reading: Bool, writing: Bool) throws(Errno) {
    try ask("shutdown", [JSON(reading && writing ? "both" : reading ? "read" : "write")])
    if reading { isListening = false }
  }

  override func takeError() -> Errno? {
    do { try ask("error") } catch { return error }
    return nil
  }

  override func set(_ number: Int, to value: Bytes) {
    super.set(number, to: value)
    guard let option = SocketOption(rawValue: number), let name = option.wireName else { return }
    // Only a lingering time of zero has an effect.
    let setting: Int =
      option == .linger
      ? (value.int32(at: 0) != 0 && value.int32(at: 4) == 0 ? 0 : 1) : value.number(at: 0, size: 4)
    let values: [JSON] = [JSON(name), JSON(setting)]
    // The answer has the room in the new buffer.
    if option == .sendBuffer {
      _ = try? ask("setsockopt", values)
    } else {
      post("setsockopt", values)
    }
  }

  // MARK: Addresses

  private func destination(_ address: Bytes) throws(Errno) -> JSON {
    let text: JSON = try Self.text(of: address)
    // The C library asks this server if it has no other. A program's own server may have the port.
    if text.stringValue == "127.0.0.1:\(Self.portOfDNS)" { kernel.engine.report(lack: "DNS") }
    return text
  }

  private static func text(of address: Bytes) throws(Errno) -> JSON {
    guard address.count >= addressSize else { throw .einval }
    guard address.number(at: 0, size: 2) == AddressFamily.internet.rawValue else {
      throw .eafnosupport
    }
    let port: Int = Int(address[2]) << 8 | Int(address[3])
    return JSON(address[4..<8].map { "\($0)" }.joined(separator: ".") + ":\(port)")
  }

  private static func address(from json: JSON) -> Bytes { address(json.stringValue ?? "") }

  /// The `sockaddr_in` of a text such as `10.0.0.1:80`.
  static func address(_ text: String) -> Bytes {
    let numbers: [Int] = text.split { $0 == "." || $0 == ":" }.compactMap { Int($0) } + [0]
    let fields: [Int] = [AddressFamily.internet.rawValue, 0, numbers[4] >> 8, numbers[4]]
    return Bytes(fields + numbers.prefix(4), size: 1).resized(to: addressSize)
  }
}
