import NocturneKit

/// A Unix socket. It never leaves the node.
final class LocalSocket: Socket {
  enum Name: Hashable {
    /// A file on the disk, with ``mark`` as its content, stands for the socket.
    case file(inode: Int)
    case abstract(Bytes)
  }

  /// A program sees generated files under this name, and never those of the disk.
  private static let marks: String = "/dev"
  private static let unnamed: Bytes = Bytes([AddressFamily.local.rawValue], size: 2)

  private var ownAddress: Bytes = unnamed
  private var peer: LocalSocket?
  private var stream: ByteQueue = ByteQueue()
  private var messages: ArraySlice<(bytes: Bytes, sender: Bytes)> = []
  /// With one more for each message, so that empty ones fill the buffer too.
  private var messageBytes: Int = 0
  /// The connections that wait for `accept`.
  private var backlog: [LocalSocket] = []
  private var hasStoppedReading: Bool = false
  private var hasStoppedWriting: Bool = false
  private var isClosed: Bool = false
  /// Whether the peer has closed without reading all.
  private var isReset: Bool = false

  init(_ kind: SocketKind, flags: Int, _ kernel: Kernel) {
    super.init(.local, kind, flags: flags, kernel)
  }

  static func makePair(_ kind: SocketKind, flags: Int, _ kernel: Kernel) -> [LocalSocket] {
    let ends: [LocalSocket] = (0..<2).map { _ in LocalSocket(kind, flags: flags, kernel) }
    ends[0].join(ends[1])
    return ends
  }

  private func join(_ other: LocalSocket) {
    peer = other
    other.peer = self
  }

  // MARK: Reading and writing

  private var room: Int { Self.bufferSize - stream.count - messageBytes }
  private var hasInput: Bool { !stream.isEmpty || !messages.isEmpty }

  override var unreadCount: Int? {
    kind == .datagrams
      ? messages.first?.bytes.count ?? 0 : stream.count + messageBytes - messages.count
  }

  override var events: Int {
    if isListening { return backlog.isEmpty ? 0 : PollEvent.readable }
    let isOver: Bool = hasStoppedReading && hasStoppedWriting || kind != .datagrams && peer == nil
    return (hasInput ? PollEvent.readable : 0) | (peer?.room ?? 1 > 0 ? PollEvent.writable : 0)
      | (hasStoppedReading ? PollEvent.readable | PollEvent.peerHasEnded : 0)
      | (isOver ? PollEvent.hangUp : 0) | (isReset ? PollEvent.error : 0)
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    if kind != .datagrams, peer == nil { throw kind == .stream ? .einval : .enotconn }
    if keepsBorders, let error = takeError() { throw error }
    guard hasInput else {
      if let error = takeError() { throw error }
      if hasStoppedReading || count == 0 { return [] }
      throw .eagain
    }
    if !transfer.peeks { (peer ?? self).changed(PollEvent.writable) }
    guard let (bytes, sender) = transfer.peeks ? messages.first : messages.popFirst() else {
      return stream.take(count, peeks: transfer.peeks)
    }
    if !transfer.peeks { messageBytes -= bytes.count + 1 }
    return deliver(bytes, from: sender, count, &transfer)
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    if keepsBorders, let error = takeError() { throw error }
    let isAddressed: Bool = kind == .datagrams && !transfer.address.isEmpty
    guard let receiver = isAddressed ? try find(transfer.address) : peer else { throw .enotconn }
    if kind == .datagrams, receiver.isClosed { throw .econnrefused }
    if hasStoppedWriting || receiver.hasStoppedReading { throw .epipe }
    if keepsBorders, bytes.count > Self.bufferSize { throw .emsgsize }
    guard receiver.room > 0 else { throw .eagain }
    let count: Int = keepsBorders ? bytes.count : min(bytes.count, receiver.room)
    if keepsBorders {
      receiver.messages.append((bytes, ownAddress == Self.unnamed ? [] : ownAddress))
      receiver.messageBytes += bytes.count + 1
    } else {
      receiver.stream.append(bytes.prefix(count))
    }
    receiver.changed(PollEvent.readable)
    return count
  }

  override func takeError() -> Errno? {
    defer { isReset = false }
    return isReset ? .econnreset : nil
  }

  override func shutDown(reading: Bool, writing: Bool) {
    stop(reading: reading, writing: writing)
    if kind != .datagrams { peer?.stop(reading: writing, writing: reading) }
  }

  private func stop(reading: Bool, writing: Bool) {
    if reading { hasStoppedReading = true }
    if writing { hasStoppedWriting = true }
    changed()
  }

  override func close() {
    if hasInput, kind != .datagrams { peer?.isReset = true }
    shutDown(reading: true, writing: true)
    for waiting in backlog { waiting.close() }
    isClosed = true
    stream = ByteQueue()
    messages = []
    messageBytes = 0
    backlog = []
    peer = nil
  }

  // MARK: Names

  /// A second name of a socket's file, by which a later start of the node knows its kind.
  ///
  /// Content would need a sync to survive a power loss, and that would save other names too.
  static func mark(of inode: Int) -> String { "\(marks)/socket\(inode)" }

  /// Returns the inode. The mark comes first, so that no crash leaves a regular file.
  private func makeFile(at location: Location) throws(Errno) -> Int {
    let draft: JSON = JSON(Self.marks + "/draft\(kernel.current.id)")
    _ = try kernel.diskAnswer("mkdir", JSON(Self.marks))
    let handle: JSON = try kernel.callDisk("open", draft, JSON(list: [JSON("create")]))
    let inode: Int = try kernel.callDisk("fstat", handle)["inode"]?.int ?? 0
    try kernel.callDisk("close", handle)
    try kernel.callDisk("rename", draft, JSON(Self.mark(of: inode)))
    try kernel.makeParentsIfShown(of: location)
    do { try kernel.callDisk("link", JSON(Self.mark(of: inode)), JSON(location.wirePath)) } catch {
      throw error == .eexist ? .eaddrinuse : error
    }
    return inode
  }

  /// Nil for a name that is not in the files.
  private func path(of address: Bytes) throws(Errno) -> Location? {
    guard address.starts(with: Self.unnamed), address.count > 2 else { throw .einval }
    if address[2] == 0 { return nil }
    let text: String = FileName.text(of: Bytes(address.dropFirst(2).prefix { $0 != 0 }))
    return try kernel.locate(text, in: PathFlag.currentFolder)
  }

  override func bind(to given: Bytes) throws(Errno) {
    guard ownAddress == Self.unnamed else { throw .einval }
    // Linux makes up a name for an address that has none.
    let count: Int = kernel.network.localNames.count
    let address: Bytes =
      given == Self.unnamed ? given + [0] + (0x1_0000 + count).hexadecimal.utf8 : given
    var name: Name = .abstract(address)
    if let location = try path(of: address) {
      guard location.home == .disk else { throw .erofs }
      name = .file(inode: try makeFile(at: location))
    }
    if kernel.network.localNames[name]?.isClosed == false { throw .eaddrinuse }
    kernel.network.localNames[name] = self
    ownAddress =
      address[2] == 0 ? address : Self.unnamed + address.dropFirst(2).prefix { $0 != 0 } + [0]
  }

  private func find(_ address: Bytes) throws(Errno) -> LocalSocket {
    var name: Name = .abstract(address)
    if let location = try path(of: address) {
      guard location.home == .disk else { throw .enoent }
      name = .file(inode: try kernel.callDisk("stat", JSON(location.wirePath))["inode"]?.int ?? 0)
    }
    guard let found = kernel.network.localNames[name], !found.isClosed else { throw .econnrefused }
    guard found.kind == kind else { throw .eprototype }
    return found
  }

  override func listen() throws(Errno) {
    guard kind != .datagrams else { throw .eopnotsupp }
    guard ownAddress != Self.unnamed, peer == nil else { throw .einval }
    isListening = true
  }

  override func connect(to address: Bytes) throws(Errno) {
    let other: LocalSocket = try find(address)
    if kind == .datagrams {
      peer = other
      return
    }
    guard other.isListening else { throw .econnrefused }
    guard peer == nil, !isListening else { throw isListening ? .einval : .eisconn }
    let new: LocalSocket = LocalSocket(kind, flags: 0, kernel)
    new.ownAddress = other.ownAddress
    join(new)
    other.backlog.append(new)
    other.changed(PollEvent.readable)
  }

  override func accept(flags: Int) throws(Errno) -> (socket: Socket, peer: Bytes) {
    guard isListening else { throw .einval }
    guard !backlog.isEmpty else { throw .eagain }
    let new: LocalSocket = backlog.removeFirst()
    new.flags |= flags & OpenFlag.nonblocking
    return (new, try new.address(ofPeer: true))
  }

  override func address(ofPeer: Bool) throws(Errno) -> Bytes {
    guard let socket = ofPeer ? peer : self else { throw .enotconn }
    return socket.ownAddress
  }
}
