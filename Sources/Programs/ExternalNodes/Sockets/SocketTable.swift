import NocturneKit

/// The sockets of one machine, from its start to its power loss.
struct SocketTable {
  private static let freePorts: ClosedRange<UInt16> = 32_768...60_999
  private static let maxDatagramBytes = 65_507
  /// An ICMP error has at most so many bytes of its datagram.
  private static let maxQuotedBytes = 520

  private let me: NodeID
  /// The number of nodes that have an address.
  private let hostCount: Int
  /// False on reliable links, where no partition may cost data.
  private let canTimeOut: Bool
  /// False for a twin, which would otherwise reset the streams of the other copy.
  private let resetsUnknownStreams: Bool
  private var random: RandomStream
  private var sockets: [Socket] = []
  private var lastPort = freePorts.lowerBound
  /// The packets of this step that belong to no stream.
  private var outbox: [(packet: Packet, receiver: NodeID)] = []
  /// Those since the last call of ``takeContacts()``.
  private var contacts: Contacts?

  init(of me: NodeID, hostCount: Int, seed: UInt64, canTimeOut: Bool, resetsUnknownStreams: Bool) {
    self.me = me
    self.hostCount = hostCount
    self.canTimeOut = canTimeOut
    self.resetsUnknownStreams = resetsUnknownStreams
    random = RandomStream(seed: seed, name: "streams", index: 0)
  }

  /// Returns what has changed for the program, and in any case the state of `socket`.
  mutating func takeNews(with socket: Int? = nil) -> [SocketNews] {
    sockets.indices.filter { sockets[$0].isTouched }.compactMap {
      sockets[$0].takeNews(always: sockets[$0].number == socket, on: me)
    }
  }

  /// Returns nil if this machine has neither called nor accepted another since the last time.
  mutating func takeContacts() -> Contacts? { contacts.take() }

  mutating func noteCall() {
    contacts = Contacts(callers: [me], accepted: contacts?.accepted ?? [])
  }

  private mutating func noteCall(from caller: NodeID?) {
    guard let caller, caller != me else { return }
    contacts = contacts ?? Contacts()
    contacts?.accepted.insert(caller)
  }

  /// Sends the packets of a step. So one segment can carry several writes and an acknowledgement.
  mutating func flush(_ context: inout Context<External>) {
    for (packet, receiver) in outbox { context.send(packet.message, to: receiver) }
    outbox = []
    var gone: [Int] = []
    for index in sockets.indices where sockets[index].isTouched {
      for (segment, receiver) in takeSegments(of: index, at: context.monotonicNow) {
        context.send(segment.message, to: receiver)
      }
      let options = sockets[index].options
      sockets[index].stream?.setTimer(options, &context)
      sockets[index].isTouched = false
      if sockets[index].isGone { gone.append(index) }
    }
    for index in gone.reversed() { sockets.remove(at: index) }
  }

  /// Passes the packets between this machine's own sockets, as Linux does during a call.
  mutating func deliverLocally(at now: Ticks) {
    while true {
      var packets = outbox.filter { $0.receiver == me }
      outbox.removeAll { $0.receiver == me }
      for index in sockets.indices where sockets[index].isTouched {
        if sockets[index].stream?.peer == me { packets += takeSegments(of: index, at: now) }
      }
      if packets.isEmpty { return }
      for (packet, _) in packets { receive(packet, from: me, at: now) }
    }
  }

  private mutating func takeSegments(of index: Int, at now: Ticks)
    -> [(packet: Packet, receiver: NodeID)]
  {
    guard let peer = sockets[index].stream?.peer else { return [] }
    let options = sockets[index].options
    return (sockets[index].stream?.takeSegments(options, at: now, &random) ?? []).map { ($0, peer) }
  }

  /// Closes all sockets, because their process has ended.
  mutating func closeAll() {
    for index in sockets.indices {
      sockets[index].close()
      sockets[index].stream?.forgetTimer()
    }
  }

  private mutating func touchFirst(where isWanted: (borrowing Socket) -> Bool) -> Int? {
    guard let index = sockets.indices.first(where: { isWanted(sockets[$0]) }) else { return nil }
    sockets[index].isTouched = true
    return index
  }

  // MARK: The program's calls

  /// The address that a call would reach, if no node has it.
  func foreignAddress(in call: SocketCall, on number: Int) -> IPAddress? {
    var socket: Socket? { sockets.first { $0.number == number } }
    let target: Endpoint? =
      switch call {
      case .bind(let local) where local.address.isBroadcastOrMulticast: local
      // A program may connect a UDP socket only to learn its own address.
      case .connect(let peer) where socket?.isDatagram == false: peer
      case .send(_, let peer) where socket?.isDatagram == true: peer ?? socket?.peer
      default: nil
      }
    return target.flatMap { node(at: $0.address) == nil ? $0.address : nil }
  }

  /// Returns the call's result, if it has one.
  mutating func perform(_ call: SocketCall, on number: Int) throws(SocketError) -> JSON? {
    guard let index = touchFirst(where: { $0.number == number }) else {
      guard case .open(let isDatagram) = call else { throw .badSocket }
      sockets.append(Socket(isDatagram: isDatagram, number: number))
      return nil
    }
    switch call {
    case .open: throw .badSocket
    case .bind(let endpoint):
      try bind(index, to: endpoint)
      sockets[index].bound = endpoint
    case .disconnect:
      sockets[index].peer = nil
      sockets[index].local = sockets[index].bound
    case .listen: try listen(index)
    case .connect(let endpoint): try connect(index, to: endpoint)
    case .accept(let new): return try accept(index, as: new)?.json
    case .send(let bytes, let peer) where sockets[index].isDatagram:
      try sendDatagram(bytes, from: index, to: peer ?? sockets[index].peer)
      return JSON(bytes.count)
    case .send(let bytes, _): return JSON(try sockets[index].write(bytes))
    case .consume(let count): sockets[index].stream?.incoming.consume(count)
    case .receive where sockets[index].isDatagram:
      try sockets[index].reportError()
      guard let datagram = sockets[index].datagrams.popFirst() else { throw .wouldBlock }
      return datagram.json(withDestination: sockets[index].options.namesDestination)
    case .receiveError:
      guard let packet = sockets[index].errors.popFirst() else { throw .wouldBlock }
      sockets[index].error = sockets[index].errors.isEmpty ? nil : .refused
      return packet.json(withDestination: false)
    case .status: return sockets[index].status
    case .receive: try sockets[index].readEnd()
    case .shutDown(let reading, _) where sockets[index].backlog != nil:
      if reading { stopListening(index) }
    case .shutDown(let reading, let writing):
      try sockets[index].shutDown(reading: reading, writing: writing)
    case .close:
      stopListening(index)
      sockets[index].close()
    case .localAddress: return sockets[index].local.json
    case .peerAddress: return try sockets[index].peerAddress().json
    case .poll: return JSON(sockets[index].troubles)
    case .takeError: try sockets[index].reportError()
    case .setOption(let name, let value): sockets[index].options.set(name, to: value)
    }
    return nil
  }

  private func node(at address: IPAddress) -> NodeID? {
    address == .any || address.isLoopback ? me : address.node(among: hostCount)
  }

  private mutating func bind(_ index: Int, to wanted: Endpoint) throws(SocketError) {
    guard node(at: wanted.address) == me else { throw .foreignAddress }
    guard sockets[index].local.port == 0 else { throw .invalid }
    var endpoint = wanted
    for _ in Self.freePorts {
      if endpoint.port != 0 { break }
      lastPort = lastPort < Self.freePorts.upperBound ? lastPort + 1 : Self.freePorts.lowerBound
      if !sockets.contains(where: { $0.local.port == lastPort }) { endpoint.port = lastPort }
    }
    try claim(endpoint, for: index)
  }

  private mutating func claim(_ endpoint: Endpoint, for index: Int) throws(SocketError) {
    let isTaken = sockets.indices.contains {
      $0 != index && sockets[index].conflicts(with: sockets[$0], at: endpoint)
    }
    if isTaken || endpoint.port == 0 { throw .addressInUse }
    sockets[index].local = endpoint
  }

  private mutating func listen(_ index: Int) throws(SocketError) {
    if sockets[index].isDatagram { throw .unsupported }
    if sockets[index].stream != nil { throw .invalid }
    if sockets[index].backlog != nil { return }
    if sockets[index].local.port == 0 { try bind(index, to: Endpoint()) }
    try claim(sockets[index].local, for: index)
    sockets[index].backlog = []
  }

  private mutating func stopListening(_ index: Int) {
    guard sockets[index].backlog.take() != nil else { return }
    for other in sockets.indices where sockets[other].listener == sockets[index].number {
      sockets[other].close()
    }
  }

  private mutating func accept(_ index: Int, as number: Int) throws(SocketError) -> Endpoint? {
    guard let backlog = sockets[index].backlog else { throw .invalid }
    if sockets.contains(where: { $0.number == number }) { throw .badSocket }
    guard let name = backlog.first, let new = touchFirst(where: { $0.stream?.name == name }) else {
      throw .wouldBlock
    }
    sockets[index].backlog?.removeFirst()
    sockets[new].number = number
    sockets[new].listener = nil
    noteCall(from: sockets[new].peer.flatMap { node(at: $0.address) })
    return sockets[new].peer
  }

  /// Returns the two addresses of a socket's packets. It binds the socket if needed.
  private mutating func route(from index: Int, to peer: Endpoint) throws(SocketError)
    -> (source: Endpoint, destination: Endpoint)
  {
    if sockets[index].local.port == 0 { try bind(index, to: Endpoint()) }
    var source = sockets[index].local
    var destination = peer
    if destination.address == .any { destination.address = .loopback }
    if source.address == .any {
      source.address = destination.address.isLoopback ? .loopback : IPAddress(of: me)
    }
    if source.address.isLoopback, node(at: destination.address) != me { throw .invalid }
    return (source, destination)
  }

  private mutating func connect(_ index: Int, to peer: Endpoint) throws(SocketError) {
    if sockets[index].stream?.isOpening == true { throw .alreadyConnecting }
    // After a failed attempt, the socket can make another.
    if sockets[index].backlog != nil || sockets[index].stream?.remote ?? 0 != 0 {
      throw .alreadyConnected
    }
    try sockets[index].reportError()
    let route = try route(from: index, to: peer)
    sockets[index].local = route.source
    sockets[index].peer = route.destination
    guard !sockets[index].isDatagram, let receiver = node(at: peer.address) else { return }
    if receiver != me { noteCall() }
    let stream = makeStream(to: receiver, handshake: Packet(kind: .open, route: route))
    sockets[index].stream = stream
    throw .inProgress
  }

  private mutating func makeStream(to peer: NodeID, handshake: Packet) -> StreamEnd {
    StreamEnd(name: 1 + Int(random.randomBelow(1 << 40)), peer: peer, handshake: handshake)
  }

  private mutating func sendDatagram(_ bytes: [UInt8], from index: Int, to peer: Endpoint?)
    throws(SocketError)
  {
    guard let peer, let receiver = node(at: peer.address) else { throw .noDestination }
    guard bytes.count <= Self.maxDatagramBytes else { throw .tooLong }
    try sockets[index].reportError()
    let packet = Packet(kind: .datagram, route: try route(from: index, to: peer), bytes: bytes)
    outbox.append((packet, receiver))
    if receiver != me { noteCall() }
  }

  // MARK: The network's inputs

  mutating func receive(_ packet: Packet, from sender: NodeID, at now: Ticks) {
    guard let (source, destination) = packet.route else {
      return receiveSegment(packet, from: sender, at: now)
    }
    // A Byzantine node can neither take another address, nor reach the loopback.
    guard
      sender == me
        || source.address == IPAddress(of: sender) && destination.address == IPAddress(of: me)
    else { return }
    let found = receiver(from: source, at: destination, isDatagram: packet.kind != .open)
    if let found { sockets[found].isTouched = true }
    switch (packet.kind, found) {
    case (.open, _) where sockets.contains(where: { $0.stream?.remote == packet.from }): break
    case (.open, nil):
      if sender == me { noteCall() }
      reset(packet, of: sender)
    case (.open, let index?):
      var new = Socket(isDatagram: false, number: nil)
      new.listener = sockets[index].number
      new.options = sockets[index].options
      new.local = destination
      new.peer = source
      new.stream = makeStream(to: sender, handshake: Packet(kind: .accept))
      new.receive(packet, at: now)
      sockets.append(new)
    case (.datagram, let index?):
      sockets[index].datagrams.append(packet)
      sockets[index].hasArrival = true
      noteCall(from: sender)
    case (.datagram, nil):
      let quote = Array(packet.bytes.prefix(Self.maxQuotedBytes))
      outbox.append(
        (Packet(kind: .unreachable, route: (destination, source), bytes: quote), sender))
    case (.unreachable, let index?) where sockets[index].options.queuesErrors:
      sockets[index].error = .refused
      sockets[index].errors.append(packet)
      sockets[index].hasArrival = true
    case (.unreachable, let index?) where sockets[index].peer != nil:
      sockets[index].error = .refused
      sockets[index].hasArrival = true
    default: break
    }
  }

  /// Finds the listener or the UDP socket with the most exact address.
  private func receiver(from source: Endpoint, at destination: Endpoint, isDatagram: Bool) -> Int? {
    let ranks = sockets.map { socket -> Int in
      guard isDatagram ? socket.isDatagram : socket.backlog != nil,
        socket.local.covers(destination), socket.peer ?? source == source
      else { return 0 }
      return socket.peer != nil ? 3 : socket.local.address != .any ? 2 : 1
    }
    guard let highest = ranks.max(), highest > 0 else { return nil }
    let best = ranks.indices.filter { ranks[$0] == highest }
    return sockets[best[0]].options.reusesPort ? best[Int(source.port) % best.count] : best.last
  }

  private mutating func receiveSegment(_ segment: Packet, from sender: NodeID, at now: Ticks) {
    guard
      let index = touchFirst(where: { $0.stream?.isReceiver(of: segment, from: sender) == true })
    else {
      if resetsUnknownStreams, ![.ack, .reset].contains(segment.kind) {
        reset(segment, of: sender)
      }
      return
    }
    changeStream(index) { $0.receive(segment, at: now) }
  }

  mutating func handleTimer(ofStream name: Int, at now: Ticks) {
    guard let index = touchFirst(where: { $0.stream?.name == name }) else { return }
    changeStream(index) { [canTimeOut] in
      let options = $0.options
      $0.error = $0.stream?.handleTimer(at: now, options, canTimeOut: canTimeOut)
    }
  }

  /// If the change ends the handshake of an incoming stream, that waits for `accept`, or goes.
  private mutating func changeStream(_ index: Int, _ change: (inout Socket) -> Void) {
    let listener = sockets[index].stream?.isOpening == true ? sockets[index].listener : nil
    change(&sockets[index])
    guard let listener, let stream = sockets[index].stream, !stream.isOpening else { return }
    guard !stream.isBroken, let owner = touchFirst(where: { $0.number == listener }) else {
      return sockets[index].close()
    }
    sockets[owner].backlog?.append(stream.name)
    sockets[owner].hasArrival = true
  }

  private mutating func reset(_ segment: Packet, of sender: NodeID) {
    outbox.append((Packet(kind: .reset, from: segment.to, to: segment.from), sender))
  }
}
