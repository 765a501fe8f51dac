import NocturneKit

/// The byte streams of one program, from its start to its crash.
///
/// They are a small TCP on top of the links, so every fault of a link acts on them as it does in a
/// real network. There is no flow control.
///
/// - Source: RFC 9293, §3.5 (the handshake and resets) and §3.6 (closing).
struct Streams {
  private let canTimeOut: Bool
  /// False for a twin, which would otherwise reset the streams of the other copy.
  private let resetsUnknownStreams: Bool
  private var random: RandomStream
  private var ports: [UInt64] = []
  private var ends: [StreamEnd] = []
  private var acceptedCount: UInt64 = 0

  init(seed: UInt64, canTimeOut: Bool, resetsUnknownStreams: Bool) {
    (self.canTimeOut, self.resetsUnknownStreams) = (canTimeOut, resetsUnknownStreams)
    random = RandomStream(seed: seed, name: "streams", index: 0)
  }

  // MARK: The program's effects

  /// Performs the effect `stream`. A stream that has ended ignores all actions.
  mutating func perform(_ values: [JSON], replicaCount: Int, _ context: inout Context<External>)
    throws(WireError)
  {
    let actions = ["listen", "unlisten", "dial", "write", "shutdown", "close", "keepalive"]
    let action = actions[try values[0].word("the action", among: actions)]
    guard values.count == (action == "dial" ? 4 : action == "write" ? 3 : 2) else {
      throw values[0].error("the action has the wrong number of values")
    }
    let number = try values[1].integer("a port or a stream")
    switch (action, ends.firstIndex { $0.handle == number && !$0.isClosed }) {
    case ("listen", _): ports.append(number)
    case ("unlisten", _): ports.removeAll { $0 == number }
    case ("dial", let index):
      guard index == nil, number % 2 == 1 else {
        throw values[1].error("a dialled stream needs a new odd number")
      }
      let peer = try values[2].integer("the receiver", upTo: UInt64(replicaCount - 1))
      var end = makeEnd(peer: NodeID(Int(peer)), port: try values[3].integer("the port"))
      end.handle = number
      end.send(.open, [], &context)
      ends.append(end)
    case (_, nil): break
    case ("keepalive", let index?):
      ends[index].keepsAlive = true
      ends[index].setTimer(&context)
    case ("close", let index?) where ends[index].remote == 0: remove(at: index, &context)
    case (_, let index?) where ends[index].remote == 0:
      throw values[1].error("the stream is not open yet")
    case ("write", let index?):
      if ends[index].hasSentClose { throw values[1].error("the stream is shut down") }
      write(try values[2].hexadecimalBytes()[...], at: index, &context)
    case (_, let index?):
      if !ends[index].hasSentClose { ends[index].send(.close, [], &context) }
      ends[index].isClosed = action == "close"
      if ends[index].isFinished { remove(at: index, &context) }
    }
  }

  /// Cuts some writes in two, because a reader must not rely on their boundaries.
  private mutating func write(
    _ bytes: ArraySlice<UInt8>, at index: Int, _ context: inout Context<External>
  ) {
    var rest = bytes
    while !rest.isEmpty {
      var count = min(rest.count, Segment.maxBytes)
      if random.randomBelow(8) == 0 { count = 1 + Int(random.randomBelow(UInt64(count))) }
      ends[index].send(.data, Array(rest.prefix(count)), &context)
      rest = rest.dropFirst(count)
    }
  }

  // MARK: The network's inputs

  /// Returns the fields of an input for the program; nil if there is nothing new.
  mutating func receive(_ segment: Segment, from peer: NodeID, _ context: inout Context<External>)
    -> [UInt8]?
  {
    if segment.kind == .open {
      accept(segment, from: peer, &context)
      return nil
    }
    let found = ends.firstIndex {
      $0.name == segment.to && $0.peer == peer && [0, segment.from].contains($0.remote)
    }
    guard let index = found else {
      if resetsUnknownStreams, ![.ack, .reset].contains(segment.kind) {
        reset(segment, of: peer, &context)
      }
      return nil
    }
    let isDialling = ends[index].remote == 0
    if segment.kind == .reset {
      return fail(at: index, isDialling ? "ECONNREFUSED" : "ECONNRESET", &context)
    }
    if isDialling, segment.kind != .accept || segment.from == 0 { return nil }
    ends[index].remote = segment.from
    let ready = ends[index].receive(segment, &context)
    let (bytes, isNew) = (ready.flatMap(\.bytes), ends[index].handle == nil)
    if isNew ? !ports.contains(ends[index].port) : ends[index].isClosed && !bytes.isEmpty {
      reset(segment, of: peer, &context)
      remove(at: index, &context)
      return nil
    }
    if ends[index].isClosed {
      if ends[index].isFinished { remove(at: index, &context) }
      return nil
    }
    if isNew {
      acceptedCount += 1
      ends[index].handle = 2 * acceptedCount
    }
    var news: [UInt8] = []
    if isNew || isDialling {
      news.add(",\"from\":", peer.index)
      news.add(",\"port\":", ends[index].port)
    }
    if !bytes.isEmpty { news.add(",\"bytes\":", Payload(hexadecimal: bytes)) }
    if ready.contains(where: { $0.kind == .close }) { news.add(",\"end\":", name: "EOF") }
    return news.isEmpty ? nil : Self.input(for: ends[index], news)
  }

  /// Returns the same as ``receive(_:from:_:)``.
  mutating func handleTimer(of name: UInt64, _ context: inout Context<External>) -> [UInt8]? {
    guard let index = ends.firstIndex(where: { $0.name == name }) else { return nil }
    return ends[index].handleTimer(&context) ? nil : fail(at: index, "ETIMEDOUT", &context)
  }

  private mutating func accept(
    _ open: Segment, from peer: NodeID, _ context: inout Context<External>
  ) {
    if open.from == 0 || ends.contains(where: { $0.peer == peer && $0.remote == open.from }) {
      return
    }
    guard ports.contains(open.port) else { return reset(open, of: peer, &context) }
    var end = makeEnd(peer: peer, port: open.port)
    end.remote = open.from
    _ = end.receive(open, &context)
    end.send(.accept, [], &context)
    ends.append(end)
  }

  /// Its random name keeps out the old segments of another stream, also after a restart.
  private mutating func makeEnd(peer: NodeID, port: UInt64) -> StreamEnd {
    StreamEnd(name: 1 + random.randomBelow(1 << 40), peer: peer, port: port, canTimeOut: canTimeOut)
  }

  private func reset(_ segment: Segment, of peer: NodeID, _ context: inout Context<External>) {
    context.send(Segment(kind: .reset, from: segment.to, to: segment.from).message, to: peer)
  }

  private mutating func fail(at index: Int, _ error: String, _ context: inout Context<External>)
    -> [UInt8]?
  {
    defer { remove(at: index, &context) }
    return Self.input(for: ends[index], Array(",\"end\":\"\(error)\"".utf8))
  }

  private mutating func remove(at index: Int, _ context: inout Context<External>) {
    context.cancelTimer(ends.remove(at: index).timer)
  }

  private static func input(for end: StreamEnd, _ news: [UInt8]) -> [UInt8]? {
    guard let handle = end.handle, !end.isClosed else { return nil }
    var line: [UInt8] = []
    line.add(",\"in\":\"stream\",\"stream\":", handle)
    return line + news
  }
}
