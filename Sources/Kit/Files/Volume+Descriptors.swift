import NocturneDeterminism
import NocturneMachine

// The calls on open files.
extension Volume {
  subscript(descriptor: Int) -> OpenFile {
    get throws(FileFailure) {
      guard let file = openFiles[descriptor] else { throw .badDescriptor }
      return file
    }
  }

  /// - Parameter mode: That of a new file.
  package mutating func open<S>(
    _ path: String, _ flags: [FileCall.OpenFlag], mode: FileMode? = nil,
    _ context: inout Context<S>
  ) throws(FileFailure) -> Int {
    let creates = flags.contains(.create)
    if creates, flags.contains(.folder) { throw .invalid }
    var place = try find(path)
    if creates, place.endsInSlash, place.entry != nil { throw .isFolder }
    let isNew = creates && (place.inode == nil || flags.contains(.exclusive))
    if isNew { place.inode = try create(at: place, isFolder: false, mode: mode, &context) }
    let inode = try place.existing()
    if flags.contains(.folder), !inode.isFolder { throw .notFolder }
    if inode.isFolder, [.create, .write, .truncate].contains(where: flags.contains) {
      throw .isFolder
    }
    if !isNew { try requireAccess(to: inode, flags) }
    // Even an empty file gets a new time.
    if flags.contains(.truncate), tree[inode].length > 0 || now != nil && !isNew {
      try make(.resize(inode, length: 0), &context)
    }
    return openFiles.add(OpenFile(inode: inode, flags: flags))
  }

  private func requireAccess(to inode: Inode, _ flags: [FileCall.OpenFlag]) throws(FileFailure) {
    let writes = flags.contains(.write) || flags.contains(.truncate)
    guard writes || flags.contains(.read) else { return }
    if tree.modes[inode]?.kind == .link { throw .isLink }
    if flags.contains(.read) { try tree.require(.read, on: inode) }
    if writes { try tree.require(.write, on: inode) }
    if tree.modes[inode]?.kind == .socket { throw .noDevice }
  }

  mutating func close(_ descriptor: Int) throws(FileFailure) {
    let inode = try self[descriptor].inode
    openFiles.close(descriptor)
    freeIfUnused(inode)
  }

  mutating func read<S>(
    _ descriptor: Int, _ count: Int, at offset: Int?, mayFail: Bool, _ context: inout Context<S>
  ) throws(FileFailure) -> [UInt8] {
    guard count >= 0, offset ?? 0 >= 0 else { throw .invalid }
    let file = try self[descriptor]
    let start = offset ?? file.position
    guard file.flags.contains(.read) || !mayFail else { throw .badDescriptor }
    if file.inode.isFolder { throw .isFolder }
    let bytes = tree[file.inode].read(start..<start + min(count, .max - start))
    if mayFail, !bytes.isEmpty, !file.inode.isInMemory, meetsFault(.read, &context) {
      let range = start..<start + bytes.count
      context.log("files: read bytes \(range) of '\(tree.name(of: file.inode))': EIO")
      throw .inputOutput
    }
    if offset == nil { openFiles[descriptor]?.position += bytes.count }
    return bytes
  }

  /// Returns the number of bytes that the disk has taken.
  mutating func write<S>(
    _ descriptor: Int, _ bytes: [UInt8], at offset: Int?, _ context: inout Context<S>
  ) throws(FileFailure) -> Int {
    guard offset ?? 0 >= 0 else { throw .invalid }
    let file = try self[descriptor]
    let start = file.flags.contains(.append) ? nil : offset ?? file.position
    let range = try put(
      bytes, in: descriptor, at: start, syncs: file.flags.contains(.sync), &context)
    if offset == nil, !range.isEmpty { openFiles[descriptor]?.position = range.upperBound }
    return range.count
  }

  /// Writes as many bytes as fit, and returns their place.
  ///
  /// - Parameter offset: Nil appends.
  /// - Parameter syncs: Whether these bytes become durable, as with `O_DSYNC`. No others do.
  package mutating func put<S>(
    _ bytes: [UInt8], in descriptor: Int, at offset: Int?, syncs: Bool, _ context: inout Context<S>
  ) throws(FileFailure) -> Range<Int> {
    let file = try writableInode(descriptor)
    let start = offset ?? tree[file].length
    if bytes.isEmpty { return start..<start }
    guard start <= FileContent.maxLength - bytes.count else { throw .tooLarge }
    let count = room(for: start..<start + bytes.count, in: file, &context)
    if count > 0 { try make(.write(file, offset: start, bytes: Array(bytes[..<count])), &context) }
    if count < bytes.count {
      let rest = FileChange.Kind.write(file, offset: start + count, bytes: Array(bytes[count...]))
      context.log("files: \(rest.description(in: tree)): ENOSPC")
      if count == 0 { throw .noSpace }
    }
    if syncs { try sync(descriptor, start..<start + count, &context) }
    return start..<start + count
  }

  /// A store to a mapping.
  package mutating func store<S>(
    _ bytes: [UInt8], in descriptor: Int, at offset: Int, mayFail: Bool, _ context: inout Context<S>
  ) throws(FileFailure) {
    guard offset >= 0 else { throw .invalid }
    let file = try writableInode(descriptor)
    if bytes.isEmpty { return }
    guard offset <= FileContent.maxLength - bytes.count else { throw .tooLarge }
    try make(.write(file, offset: offset, bytes: bytes), mayFail: mayFail, &context)
  }

  func writableInode(_ descriptor: Int) throws(FileFailure) -> Inode {
    let file = try self[descriptor]
    guard file.flags.contains(.write) else { throw .badDescriptor }
    return file.inode
  }

  mutating func seek(_ descriptor: Int, by distance: Int, from origin: FileCall.Origin)
    throws(FileFailure) -> Int
  {
    let file = try self[descriptor]
    let base = origin == .start ? 0 : origin == .end ? tree[file.inode].length : file.position
    guard distance >= -base, distance <= FileContent.maxLength - base else { throw .invalid }
    openFiles[descriptor]?.position = base + distance
    return base + distance
  }

  mutating func truncate<S>(_ descriptor: Int, to length: Int, _ context: inout Context<S>)
    throws(FileFailure)
  {
    guard length >= 0 else { throw .invalid }
    let file = try self[descriptor]
    guard file.flags.contains(.write) else { throw .invalid }
    guard length <= FileContent.maxLength else { throw .tooLarge }
    guard length != tree[file.inode].length || now != nil else { return }
    try make(.resize(file.inode, length: length), &context)
  }

  /// A failure reaches each descriptor that is open, once, as since Linux 4.13.
  ///
  /// - Parameter part: Nil for the whole file.
  mutating func sync<S>(_ descriptor: Int, _ part: Range<Int>?, _ context: inout Context<S>)
    throws(FileFailure)
  {
    let file = try self[descriptor]
    defer { openFiles[descriptor]?.hasUnseenError = false }
    let change: FileChange.Kind? = part?.clamped(to: 0..<FileContent.maxLength).syncing(file.inode)
    do { try make(change ?? .sync(file.inode), &context) } catch {
      openFiles.reportError(of: file.inode)
      throw error
    }
    guard file.hasUnseenError else { return }
    context.log("files: an earlier sync of '\(tree.name(of: file.inode))' has failed: EIO")
    throw .inputOutput
  }

  /// A lock belongs to one open file, so a node can be in conflict with itself.
  mutating func lock(_ descriptor: Int, _ kind: FileCall.Lock?) throws(FileFailure) {
    let inode = try self[descriptor].inode
    openFiles[descriptor]?.lock = nil
    guard let kind else { return }
    let held = openFiles.all.filter { $0.inode == inode }.compactMap(\.lock)
    if held.contains(where: { $0 == .exclusive || kind == .exclusive }) { throw .locked }
    openFiles[descriptor]?.lock = kind
  }
}

extension Range<Int> {
  fileprivate func syncing(_ file: Inode) -> FileChange.Kind {
    .syncPart(file, start: lowerBound, end: upperBound, hasFailed: false)
  }
}
