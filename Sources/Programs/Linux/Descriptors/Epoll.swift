/// An instance of `epoll`.
final class Epoll: OpenFile {
  private struct Watch {
    let file: OpenFile
    let descriptor: Int
    /// Zero after its one shot.
    var wanted: Int
    let event: EpollEvent
    /// The file's edges when it was last reported.
    var reportedEdges: Int?

    var edges: Int { file.edges(of: wanted) }

    var events: Int {
      let isOld: Bool = wanted.has(EPOLLET) && reportedEdges == edges
      return wanted == 0 || isOld || file.references == 0 ? 0 : file.events & wanted
    }
  }

  private static let maxDepth: Int = 4

  private var watches: [Watch] = []

  override var events: Int { watches.contains { $0.events != 0 } ? POLLIN : 0 }

  override func edges(of events: Int) -> Int {
    watches.reduce(super.edges(of: events)) { $0 + $1.edges }
  }

  override func close() { watches = [] }

  func change(_ operation: EpollOperation, _ file: OpenFile, descriptor: Int, _ event: EpollEvent)
    throws(Errno)
  {
    if file is SeekableFile || (file as? Device).map({ $0.kind != .log }) == true { throw .eperm }
    if file === self { throw .einval }
    if (file as? Epoll)?.leads(to: self, depth: 0) == true { throw .eloop }
    watches.removeAll { $0.file.references == 0 }
    let index: Int? = watches.firstIndex { $0.file === file && $0.descriptor == descriptor }
    if (operation == .EPOLL_CTL_ADD) == (index != nil) { throw index == nil ? .enoent : .eexist }
    if let index { watches.remove(at: index) }
    if operation == .EPOLL_CTL_DEL { return }
    let wanted: Int = Int(event.events) | POLLERR | POLLHUP
    let watch = Watch(file: file, descriptor: descriptor, wanted: wanted, event: event)
    watches.append(watch)
    if watch.events != 0 { changed(POLLIN) }
  }

  private func leads(to other: Epoll, depth: Int) -> Bool {
    self === other || depth > Self.maxDepth
      || watches.contains { ($0.file as? Epoll)?.leads(to: other, depth: depth + 1) == true }
  }

  /// Returns those of the files that are ready.
  func takeEvents(limit: Int) -> [EpollEvent] {
    var records: [EpollEvent] = []
    for index in watches.indices {
      let events: Int = watches[index].events
      if events == 0 { continue }
      records.append(EpollEvent(events: narrow(events), data: watches[index].event.data))
      watches[index].reportedEdges = watches[index].edges
      if watches[index].wanted.has(EPOLLONESHOT) { watches[index].wanted = 0 }
      if records.count == limit {
        // The others come first the next time.
        watches = Array(watches[(index + 1)...] + watches[...index])
        break
      }
    }
    return records
  }
}
