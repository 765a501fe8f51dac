/// An instance of `epoll`.
final class Epoll: OpenFile {
  enum Operation: Int {
    case add = 1
    case remove, modify
  }

  private struct Watch {
    let file: OpenFile
    let descriptor: Int
    /// Zero after its one shot.
    var wanted: Int
    let data: Int
    /// The file's edges when it was last reported.
    var reportedEdges: Int?

    var edges: Int { file.edges(of: wanted) }

    var events: Int {
      let isOld: Bool = wanted.has(PollEvent.edgeTriggered) && reportedEdges == edges
      return wanted == 0 || isOld || file.references == 0 ? 0 : file.events & wanted
    }
  }

  /// An `epoll_event`, which has no padding.
  static let eventSize: Int = 12
  private static let maxDepth: Int = 4

  private var watches: [Watch] = []

  override var events: Int { watches.contains { $0.events != 0 } ? PollEvent.readable : 0 }

  override func edges(of events: Int) -> Int {
    watches.reduce(super.edges(of: events)) { $0 + $1.edges }
  }

  override func close() { watches = [] }

  func change(_ operation: Operation, _ file: OpenFile, descriptor: Int, event: Bytes) throws(Errno)
  {
    if file is SeekableFile || (file as? Device).map({ $0.kind != .log }) == true { throw .eperm }
    if file === self { throw .einval }
    if (file as? Epoll)?.leads(to: self, depth: 0) == true { throw .eloop }
    watches.removeAll { $0.file.references == 0 }
    let index: Int? = watches.firstIndex { $0.file === file && $0.descriptor == descriptor }
    if (operation == .add) == (index != nil) { throw index == nil ? .enoent : .eexist }
    if let index { watches.remove(at: index) }
    if operation == .remove { return }
    let wanted: Int = event.number(at: 0, size: 4) | PollEvent.error | PollEvent.hangUp
    let watch = Watch(file: file, descriptor: descriptor, wanted: wanted, data: event.number(at: 4))
    watches.append(watch)
    if watch.events != 0 { changed(PollEvent.readable) }
  }

  private func leads(to other: Epoll, depth: Int) -> Bool {
    self === other || depth > Self.maxDepth
      || watches.contains { ($0.file as? Epoll)?.leads(to: other, depth: depth + 1) == true }
  }

  /// Returns the records of the files that are ready.
  func takeEvents(limit: Int) -> Bytes {
    var records: Bytes = []
    for index in watches.indices {
      let events: Int = watches[index].events
      if events == 0 { continue }
      records += Bytes([events], size: 4) + Bytes(words: [watches[index].data])
      watches[index].reportedEdges = watches[index].edges
      if watches[index].wanted.has(PollEvent.oneShot) { watches[index].wanted = 0 }
      if records.count == limit * Self.eventSize {
        // The others come first the next time.
        watches = Array(watches[(index + 1)...] + watches[...index])
        break
      }
    }
    return records
  }
}
