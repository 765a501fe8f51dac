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
    /// Whether a write has needed a block that the file did not have.
    var hasNewBlocks = false
  }

  /// An unsynced change of a name.
  struct UnsyncedName {
    var change: NameChange
    /// The number of the file's first edits that reach the disk before it does.
    var precedingEdits = 0
  }

  let fileSystem: FileSystemRules
  private(set) var cache = FileTree()
  private(set) var synced = FileTree()
  private(set) var unsyncedNames: [UnsyncedName] = []
  private(set) var unsynced = OrderedMap<Inode, Unsynced>()

  init(_ fileSystem: FileSystemRules) { self.fileSystem = fileSystem }

  mutating func apply(_ change: FileChange) {
    switch change.kind {
    case _ where change.kind.inode?.isInMemory == true: break
    case .name(let change):
      unsyncedNames.append(UnsyncedName(change: change, precedingEdits: edits(before: change)))
    case .write(let file, let offset, let bytes):
      unsynced[file, default: Unsynced()].write(bytes, at: offset, length: cache[file].length)
      if (cache.extents[file] ?? Extents()).newBlocks(for: offset..<offset + bytes.count) > 0 {
        unsynced[file]?.hasNewBlocks = true
      }
    case .resize(let file, let length):
      unsynced[file, default: Unsynced()].resize(from: cache[file].length, to: length)
    case .allocate, .times: break
    case .sync(let inode): sync(inode)
    case .failedSync(let file): failSync(of: file)
    case .syncPart(let file, let start, let end, false): sync(file, within: start..<end)
    case .syncPart(let file, let start, let end, true): failSync(of: file, within: start..<end)
    case .syncAll:
      syncNames { _ in true }
      for file in unsynced.keys { sync(file) }
    case .powerLoss(let loss): lose(loss)
    }
    cache.apply(change)
  }

  /// The files that have unsynced changes, and a name on the disk.
  var unsyncedFiles: [Inode] { unsynced.keys.filter(synced.names.values.contains) }

  /// Before a file replaces another, ext4 writes its data if that needs new blocks.
  ///
  /// Its option is `auto_da_alloc`.
  private func edits(before change: NameChange) -> Int {
    guard fileSystem == .ext4, let replaced = change.new.flatMap({ cache.names[$0] }),
      replaced != change.inode, let changes = unsynced[change.inode],
      changes.hasNewBlocks, changes.isDirty.allSatisfy(\.value)
    else { return 0 }
    return changes.edits.count
  }

  /// Makes the changes of names at some positions durable.
  mutating func syncNames(where isSaved: (Int) -> Bool) {
    for position in unsyncedNames.indices where isSaved(position) {
      let name = unsyncedNames[position]
      synced.apply(name.change)
      if name.precedingEdits > 0 { saveEdits(name.precedingEdits, of: name.change.inode) }
    }
    unsyncedNames = unsyncedNames.indices.filter { !isSaved($0) }.map { unsyncedNames[$0] }
  }

  /// Makes the first edits of a file durable.
  private mutating func saveEdits(_ count: Int, of file: Inode) {
    guard let old = unsynced.remove(file) else { return }
    for edit in old.edits.prefix(count) { synced.apply(edit, to: file) }
    var rest = Unsynced(edits: Array(old.edits.dropFirst(count)), hasNewBlocks: old.hasNewBlocks)
    rest.resizings = old.resizings.filter { $0.edit >= count }.map {
      ($0.edit - count, $0.from, $0.to, $0.isWrite)
    }
    for case .write(let sector, _, _) in rest.edits { rest.isDirty[sector] = old.isDirty[sector] }
    if !rest.edits.isEmpty { unsynced[file] = rest }
    for position in unsyncedNames.indices where unsyncedNames[position].change.inode == file {
      unsyncedNames[position].precedingEdits -= min(unsyncedNames[position].precedingEdits, count)
    }
  }

  /// Saves the changes of names that a sync of a file or a folder covers.
  private mutating func syncNames(concerning inode: Inode) {
    func isInFolder(_ change: NameChange) -> Bool { change.entries.contains { $0.folder == inode } }
    guard fileSystem == .posix else {
      // The journal has all changes in their order.
      let last = unsyncedNames.lastIndex { $0.change.inode == inode || isInFolder($0.change) }
      return syncNames { $0 <= last ?? -1 }
    }
    saveMode(of: inode)
    // From the last change to the first, each saved one adds what it needs before it.
    var needed = NameChange.Traces()
    var isSaved = [Bool](repeating: false, count: unsyncedNames.count)
    for (position, name) in unsyncedNames.enumerated().reversed()
    where isInFolder(name.change) || needed.hasSuccessor(of: name.change) {
      isSaved[position] = true
      needed.add(name.change)
    }
    syncNames { isSaved[$0] }
  }

  /// Makes the mode of a file durable, but not its name.
  private mutating func saveMode(of inode: Inode) {
    func setsMode(_ name: UnsyncedName) -> Bool {
      name.change.inode == inode && name.change.mode != nil
    }
    func isOnlyMode(_ name: UnsyncedName) -> Bool { setsMode(name) && name.change.entries.isEmpty }
    guard let last = unsyncedNames.last(where: isOnlyMode)?.change else { return }
    unsyncedNames.removeAll(where: isOnlyMode)
    guard let creation = unsyncedNames.firstIndex(where: setsMode) else {
      return synced.apply(last)
    }
    unsyncedNames[creation].change.mode = last.mode
  }

  /// The times of the files are kept whole, because no program can rely on losing them.
  private mutating func lose(_ loss: PowerLoss) {
    syncNames(where: loss.keepsName)
    synced.times = cache.times
    for file in loss.files {
      save(file.value, of: file.key)
      cache.extents[file.key] = synced.extents[file.key]
    }
    synced.extents = cache.extents
    synced.forgetUnreachable()
    cache = synced
    unsyncedNames = []
    unsynced = OrderedMap()
  }

  private mutating func failSync(of file: Inode, within part: Range<Int> = 0..<Int.max) {
    for sector in unsynced[file]?.isDirty.keys ?? []
    where FileContent.range(ofSector: sector).overlaps(part) {
      unsynced[file, default: Unsynced()].isDirty[sector] = false
    }
  }

  private mutating func sync(_ inode: Inode, within part: Range<Int> = 0..<Int.max) {
    syncNames(concerning: inode)
    synced.extents[inode] = cache.extents[inode]
    guard let changes = unsynced.remove(inode) else { return }
    for case .resize(let length) in changes.edits { synced[inode].resize(to: length) }
    synced[inode].resize(to: cache[inode].length)
    var rest = Unsynced(hasNewBlocks: changes.hasNewBlocks)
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

  private mutating func save(_ kept: PowerLoss.File, of file: Inode) {
    var left = kept.writes
    for edit in unsynced[file]?.edits.prefix(max(0, kept.edits)) ?? [] {
      if case .write(let sector, _, _) = edit {
        guard left[sector, default: 0] > 0 else { continue }
        left[sector, default: 0] -= 1
      }
      synced.apply(edit, to: file)
    }
    synced[file].resize(to: kept.length)
  }
}

extension FileTree {
  fileprivate mutating func apply(_ edit: Disk.Unsynced.Edit, to file: Inode) {
    switch edit {
    case .resize(let length): apply(FileChange(kind: .resize(file, length: length)))
    case .write(_, let offset, let bytes):
      apply(FileChange(kind: .write(file, offset: offset, bytes: bytes)))
    }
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
