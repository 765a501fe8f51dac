import NocturneKit

/// A Unix socket. It never leaves the node.
final class LocalSocket: Socket {
  enum Name: Hashable {
    case file(FileStatus.Identity)
    case abstract(Bytes)
  }

  /// The bytes of one write, with what travels beside them.
  private struct Message {
    var bytes: ArraySlice<UInt8>
    let sender: Bytes
    let processID: Int
    /// The message holds them.
    var files: [OpenFile]
  }

  private static let unnamed: Bytes = Bytes([AddressFamily.AF_UNIX.rawValue], size: 2)
  private static let maxAddressSize: Int = 110

  private var ownAddress: Bytes = unnamed
  private var peer: LocalSocket?
  /// The process that has made the other end, or that has let it listen; 0 without one.
  private var peerProcess: Int = 0
  private var listeningProcess: Int = 0
  /// The datagram sockets that are connected to this one. They wait for room here.
  private var senders: [LocalSocket] = []
  private var messages: ArraySlice<Message> = []
  private var byteCount: Int = 0
  /// The connections that wait for `accept`.
  private var backlog: [LocalSocket] = []
  private var hasStoppedReading: Bool = false
  private var hasStoppedWriting: Bool = false
  private var isClosed: Bool = false
  /// Whether the peer has closed without reading all.
  private var isReset: Bool = false

  init(_ kind: SocketKind, flags: Int, _ kernel: Kernel) {
    super.init(.AF_UNIX, kind, flags: flags, kernel)
  }

  static func makePair(_ kind: SocketKind, flags: Int, _ kernel: Kernel) -> [LocalSocket] {
    let ends: [LocalSocket] = (0..<2).map { _ in LocalSocket(kind, flags: flags, kernel) }
    ends[0].join(ends[1], madeBy: kernel.process.id)
    return ends
  }

  private func join(_ other: LocalSocket, madeBy process: Int) {
    peer = other
    peerProcess = process
    other.peer = self
    other.peerProcess = kernel.process.id
  }

  // MARK: Reading and writing

  /// Each message counts one more, so that empty ones fill the buffer too.
  private func room(at receiver: LocalSocket) -> Int {
    self[.SO_SNDBUF] - receiver.byteCount - (keepsMessageBoundaries ? receiver.messages.count : 0)
  }

  override var unreadCount: Int? {
    kind == .SOCK_DGRAM ? messages.first?.bytes.count ?? 0 : byteCount
  }
  override var unsentCount: Int { peer?.byteCount ?? 0 }

  override var events: Int {
    if isListening { return backlog.isEmpty ? 0 : POLLIN }
    let isOver: Bool = hasStoppedReading && hasStoppedWriting || kind != .SOCK_DGRAM && peer == nil
    return (messages.isEmpty ? 0 : POLLIN) | (peer.map(room) ?? 1 > 0 ? POLLOUT : 0)
      | (hasStoppedReading ? POLLIN | POLLRDHUP : 0) | (isOver ? POLLHUP : 0)
      | (isReset ? POLLERR : 0)
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    if kind != .SOCK_DGRAM, peer == nil { throw kind == .SOCK_STREAM ? .einval : .enotconn }
    if keepsMessageBoundaries, let error = takeError() { throw error }
    guard let first = messages.first else {
      if let error = takeError() { throw error }
      if kind == .SOCK_DGRAM, !blocks(flags: transfer.flags) { throw .eagain }
      if hasStoppedReading || count == 0 && !keepsMessageBoundaries { return [] }
      throw .eagain
    }
    if self[.SO_PASSCRED] != 0, transfer.controls.isEmpty {
      let sender: Bytes = credentials(of: first.processID)
      transfer.controls = [ControlMessage(level: SOL_SOCKET, kind: SCM_CREDENTIALS, data: sender)]
    }
    var bytes: Bytes = []
    var index: Int = messages.startIndex
    repeat {
      bytes += take(
        keepsMessageBoundaries ? .max : count - bytes.count, ofMessage: index, &transfer)
      index += 1
    } while !keepsMessageBoundaries && bytes.count < count && transfer.files.isEmpty
      && index < messages.endIndex
      && (self[.SO_PASSCRED] == 0 || messages[index].processID == first.processID)
    if !transfer.peeks {
      messages =
        keepsMessageBoundaries ? messages.dropFirst() : messages.drop(while: \.bytes.isEmpty)
      for sender in senders + [peer].compactMap(\.self) { sender.changed(POLLOUT) }
      // A sender of datagrams need not be connected.
      if kind == .SOCK_DGRAM { kernel.wakeThreads(waitingFor: .event) }
    }
    return deliver(bytes, from: first.sender, count, &transfer)
  }

  /// A message's files come with its first byte.
  private func take(_ count: Int, ofMessage index: Int, _ transfer: inout Transfer) -> ArraySlice<
    UInt8
  > {
    let part: ArraySlice<UInt8> = messages[index].bytes.prefix(count)
    transfer.files += messages[index].files
    if transfer.peeks {
      for file in messages[index].files { file.retain() }
    } else {
      messages[index].bytes.removeFirst(part.count)
      messages[index].files = []
      byteCount -= part.count
    }
    return part
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    if keepsMessageBoundaries, let error = takeError() { throw error }
    if kind == .SOCK_STREAM, !transfer.address.isEmpty {
      throw peer == nil ? .eopnotsupp : .eisconn
    }
    let isAddressed: Bool = kind == .SOCK_DGRAM && !transfer.address.isEmpty
    guard let receiver = isAddressed ? try find(transfer.address) : peer else { throw .enotconn }
    if kind == .SOCK_DGRAM, receiver.isClosed {
      peer = nil
      throw .econnrefused
    }
    if kind == .SOCK_DGRAM, receiver.peer ?? self !== self { throw .eperm }
    if hasStoppedWriting || receiver.hasStoppedReading { throw .epipe }
    if keepsMessageBoundaries, bytes.count > self[.SO_SNDBUF] { throw .emsgsize }
    if bytes.isEmpty, !keepsMessageBoundaries { return 0 }
    guard room(at: receiver) > 0 else { throw .eagain }
    let part: ArraySlice<UInt8> = bytes.prefix(keepsMessageBoundaries ? .max : room(at: receiver))
    for file in transfer.files { file.retain() }
    receiver.messages.append(
      Message(
        bytes: part, sender: ownAddress == Self.unnamed ? [] : ownAddress,
        processID: kernel.process.id, files: transfer.files))
    receiver.byteCount += part.count
    receiver.changed(POLLIN)
    return part.count
  }

  override func takeError() -> Errno? {
    defer { isReset = false }
    return isReset ? .econnreset : nil
  }

  override func shutDown(reading: Bool, writing: Bool) {
    stop(reading: reading, writing: writing)
    if kind != .SOCK_DGRAM { peer?.stop(reading: writing, writing: reading) }
  }

  private func stop(reading: Bool, writing: Bool) {
    if reading { hasStoppedReading = true }
    if writing { hasStoppedWriting = true }
    changed()
  }

  override func close() {
    if !messages.isEmpty, kind != .SOCK_DGRAM { peer?.isReset = true }
    let files: [OpenFile] = messages.flatMap(\.files)
    isClosed = true
    messages = []
    byteCount = 0
    shutDown(reading: true, writing: true)
    for waiting in backlog { waiting.close() }
    for sender in senders { sender.changed(POLLOUT) }
    peer?.senders.removeAll { $0 === self }
    backlog = []
    senders = []
    peer = nil
    for file in files { file.release() }
  }

  private func credentials(of process: Int) -> Bytes {
    let user: Int32 = narrow(kernel.machine.userID)
    return Ucred(pid: narrow(process), uid: user, gid: user).bytes
  }

  override func state(for option: SocketOption) -> Bytes? {
    let process: Int = isListening ? listeningProcess : peerProcess
    return option == .SO_PEERCRED && process != 0 ? credentials(of: process) : nil
  }

  /// Its line in `/proc/net/unix`.
  var procLine: String {
    let name: Bytes = ownAddress.dropFirst(2).map { $0 == 0 ? UInt8(ascii: "@") : $0 }
    let path: String = FileName.text(
      of: ownAddress.dropFirst(2).first == 0 ? name : name.dropLast())
    return "0000000000000000: 00000002 00000000 000\(isListening ? 1 : 0)0000 000\(kind.rawValue) "
      + "0\(peer == nil ? 1 : 3) \(inode)\(path.isEmpty ? "" : " " + path)\n"
  }

  // MARK: Names

  /// Nil for a name that is not in the files.
  private func location(of address: Bytes, followsLink: Bool) throws(Errno) -> Location? {
    guard address.starts(with: Self.unnamed), 3...Self.maxAddressSize ~= address.count else {
      throw .einval
    }
    if address[2] == 0 { return nil }
    let text: String = FileName.text(of: Bytes(address.dropFirst(2).prefix { $0 != 0 }))
    return try kernel.locate(text, in: AT_FDCWD, followsLink: followsLink)
  }

  override func bind(to given: Bytes) throws(Errno) {
    guard ownAddress == Self.unnamed else { throw .einval }
    // Linux makes up a name for an address that has none.
    let count: Int = kernel.network.localNames.count
    let address: Bytes =
      given == Self.unnamed ? given + [0] + (0x1_0000 + count).hexadecimal.utf8 : given
    var name: Name = .abstract(address)
    if let location = try location(of: address, followsLink: false) {
      do { _ = try kernel.make(.socket, at: location, permissions: 0o777) } catch {
        throw error == .eexist ? .eaddrinuse : error
      }
      name = .file(try kernel.status(of: location).identity)
    }
    if kernel.network.localNames[name]?.isClosed == false { throw .eaddrinuse }
    kernel.network.localNames[name] = self
    ownAddress =
      address[2] == 0 ? address : Self.unnamed + address.dropFirst(2).prefix { $0 != 0 } + [0]
  }

  private func find(_ address: Bytes) throws(Errno) -> LocalSocket {
    var name: Name = .abstract(address)
    if let location = try location(of: address, followsLink: true) {
      let status: FileStatus = try kernel.status(of: location)
      guard kernel.allows(status, W_OK) else { throw .eacces }
      name = .file(status.identity)
    }
    guard let found = kernel.network.localNames[name], !found.isClosed else { throw .econnrefused }
    guard found.kind == kind else { throw .eprototype }
    return found
  }

  override func listen() throws(Errno) {
    guard kind != .SOCK_DGRAM else { throw .eopnotsupp }
    guard ownAddress != Self.unnamed, peer == nil else { throw .einval }
    isListening = true
    listeningProcess = kernel.process.id
  }

  override func connect(to address: Bytes) throws(Errno) {
    if kind == .SOCK_DGRAM {
      let other: LocalSocket? = AddressFamily(of: address) == .AF_UNSPEC ? nil : try find(address)
      peer?.senders.removeAll { $0 === self }
      other?.senders.append(self)
      peer = other
      return
    }
    let other: LocalSocket = try find(address)
    guard other.isListening, !other.hasStoppedReading else { throw .econnrefused }
    guard peer == nil, !isListening else { throw isListening ? .einval : .eisconn }
    let new: LocalSocket = LocalSocket(kind, flags: 0, kernel)
    new.ownAddress = other.ownAddress
    new.options[.SO_PASSCRED] = other.options[.SO_PASSCRED]
    join(new, madeBy: other.listeningProcess)
    other.backlog.append(new)
    other.changed(POLLIN)
  }

  override func accept(flags: Int) throws(Errno) -> (socket: Socket, peer: Bytes) {
    guard kind != .SOCK_DGRAM else { throw .eopnotsupp }
    guard isListening else { throw .einval }
    guard !backlog.isEmpty else {
      throw hasStoppedReading && !self.flags.has(O_NONBLOCK) ? .einval : .eagain
    }
    let new: LocalSocket = backlog.removeFirst()
    new.flags |= flags & O_NONBLOCK
    return (new, try new.address(ofPeer: true))
  }

  override func address(ofPeer: Bool) throws(Errno) -> Bytes {
    guard let socket = ofPeer ? peer : self else { throw .enotconn }
    return socket.ownAddress
  }
}
