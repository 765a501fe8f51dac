import NocturneKit

extension SocketTable {
  /// Performs a list of calls that get no answer. The adapter must know that each succeeds.
  mutating func performUnanswered(_ calls: some Sequence<JSON>) throws(WireError) {
    for json in calls {
      let (call, socket) = try SocketCall.read(json)
      do { _ = try perform(call, on: socket) } catch {
        throw json.error("this call has no answer, but it fails with \(error.rawValue)")
      }
    }
  }

  /// Performs a list of calls, and returns the line that answers the last one.
  mutating func answer(_ list: JSON, at now: Ticks) throws(WireError) -> [UInt8] {
    let calls = try list.list("\"sockets\"")
    try performUnanswered(calls.dropLast())
    if calls.count > 1 { deliverLocally(at: now) }
    let (call, socket) = try SocketCall.read(calls.last ?? list)
    var line: [UInt8] = []
    let foreign = foreignAddress(in: call, on: socket)
    if foreign != nil, case .connect = call { noteCall() }
    do throws(SocketError) {
      if foreign != nil { throw .unreachable }
      let result = try perform(call, on: socket)
      line.add("{\"result\":", result.map { Payload($0) } ?? .null)
    } catch {
      line.add("{\"error\":", name: error.rawValue)
    }
    deliverLocally(at: now)
    if let foreign { line.add(",\"lacks\":", name: "a route to \(foreign)") }
    line.add(news: takeNews(with: socket))
    line.add("}")
    return line
  }
}

extension [UInt8] {
  mutating func add(news: [SocketNews]) {
    add(",\"news\":[")
    for (index, item) in news.enumerated() {
      add(index == 0 ? "[" : ",[", item.socket)
      let readiness = (item.canRead ? 1 : 0) + (item.canWrite ? 2 : 0)
      add(",", readiness + (item.hasArrival ? 4 : 0) + item.troubles)
      add(",", item.room)
      add(",", Payload(hexadecimal: item.bytes))
      add("]")
    }
    add("]")
  }
}
