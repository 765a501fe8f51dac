import NocturneDeterminism

/// The replay of a log: the page cache, the synced files, and the changes between them.
struct Disk {
  /// The unsynced changes of one file.
  struct Unsynced {
    enum Edit {
      /// A write within one sector.
      case write(sector: Int, offset: Int, bytes: [UInt8])
      case resize(length: Int)
    }

    /// A change of the length, and the index of its first edit.
    typealias Resizing = (edit: Int, from: Int, to: Int, isWrite: Bool)

    var edits: [Edit] = []
    var resizings: [Resizing] = []
    /// Each written sector, and whether a sync will write it. After a failed sync, Linux does not.
    var isDirty = OrderedMap<Int, Bool>()
  }

  private(set) var cache = FileTree()
  private(set) var synced = FileTree()
  private(set) var unsyncedNames: [NameChange] = []
  private(set) var unsynced = OrderedMap<Inode, Unsynced>()

  mutating func apply(_ change: FileChange.Kind) {
    switch change {
    case .name(let change): unsyncedNames.append(change)
    case .write(let file, let offset, let bytes):
      unsynced[file, default: Unsynced()].write(bytes, at: offset, length: cache[file].length)
    case .resize(let file, let length):
      unsynced[file, default: Unsynced()].resize(from: cache[file].length, to: length)
    case .stores(let stores): return stores.forEach { apply($0.write) }
    case .sync(let inode): sync(inode)
    case .failedSync(let file): failSync(of: file)
    case .syncPart(let file, let start, let end, false): sync(file, within: start..<end)
    case .syncPart(let file, let start, let end, true): failSync(of: file, within: start..<end)
    case .powerLoss(let loss):
      syncNames(loss.keptNames)
      for file in loss.files { synced[file.key] = content(of: file.key, keeping: file.value) }
      cache = synced
      unsyncedNames = []
      unsynced = OrderedMap()
    }
    cache.apply(change)
  }

  /// The files that have unsynced changes, and a name if so many changes of names survive.
  func unsyncedFiles(keepingNames count: Int) -> [Inode] {
    var tree = synced
    for change in unsyncedNames.prefix(count) { tree.apply(change) }
    return unsynced.keys.filter(tree.names.values.contains)
  }

  private mutating func syncNames(_ count: Int) {
    for change in unsyncedNames.prefix(count) { synced.apply(change) }
    unsyncedNames = Array(unsyncedNames.dropFirst(count))
  }

  private mutating func failSync(of file: Inode, within part: Range<Int> = 0..<Int.max) {
    for sector in unsynced[file]?.isDirty.keys ?? []
    where FileContent.range(ofSector: sector).overlaps(part) {
      unsynced[file, default: Unsynced()].isDirty[sector] = false
    }
  }

  private mutating func sync(_ inode: Inode, within part: Range<Int> = 0..<Int.max) {
    syncNames(unsyncedNames.lastIndex { $0.concerns(inode) }.map { $0 + 1 } ?? 0)
    guard let changes = unsynced.remove(inode) else { return }
    for case .resize(let length) in changes.edits { synced[inode].resize(to: length) }
    synced[inode].resize(to: cache[inode].length)
    var rest = Unsynced()
    for sector in changes.isDirty {
      let range = FileContent.range(ofSector: sector.key)
      let bytes = cache[inode].read(range)
      if sector.value, range.overlaps(part) {
        synced[inode].write(bytes, at: range.lowerBound)
      } else if !bytes.isEmpty {
        rest.write(bytes, at: range.lowerBound, length: cache[inode].length)
        rest.isDirty[sector.key] = sector.value
      }
    }
    if !rest.edits.isEmpty { unsynced[inode] = rest }
  }

  private func content(of file: Inode, keeping kept: PowerLoss.File) -> FileContent {
    var content = synced[file]
    var left = kept.writes
    for edit in unsynced[file]?.edits.prefix(max(0, kept.edits)) ?? [] {
      switch edit {
      case .resize(let length): content.resize(to: length)
      case .write(let sector, let offset, let bytes):
        guard left[sector, default: 0] > 0 else { continue }
        left[sector, default: 0] -= 1
        content.write(bytes, at: offset)
      }
    }
    content.resize(to: kept.length)
    return content
  }
}

extension Disk.Unsynced {
  fileprivate mutating func write(_ bytes: [UInt8], at offset: Int, length: Int) {
    let end = offset + bytes.count
    if end > length { resizings.append((edits.count, length, end, true)) }
    for (sector, range) in FileContent.pieces(of: offset..<end) {
      let part = bytes[range.lowerBound - offset..<range.upperBound - offset]
      edits.append(.write(sector: sector, offset: range.lowerBound, bytes: Array(part)))
      isDirty[sector] = true
    }
  }

  fileprivate mutating func resize(from old: Int, to new: Int) {
    resizings.append((edits.count, old, new, false))
    edits.append(.resize(length: new))
  }
}
