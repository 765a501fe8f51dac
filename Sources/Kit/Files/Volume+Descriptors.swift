import NocturneDeterminism
import NocturneMachine

// The calls on open files.
extension Volume {
  func index(of descriptor: Int) throws(FileFailure) -> Int {
    guard let index = openFiles.firstIndex(where: { $0.descriptors.contains(descriptor) }) else {
      throw .badDescriptor
    }
    return index
  }

  /// The lowest free number after those of the standard streams.
  private var freeDescriptor: Int {
    openFiles.flatMap(\.descriptors).sorted().reduce(3) { $0 == $1 ? $0 + 1 : $0 }
  }

  mutating func open<S>(_ path: String, _ flags: [FileCall.OpenFlag], _ context: inout Context<S>)
    throws(FileFailure) -> Int
  {
    let creates = flags.contains(.create)
    if creates, flags.contains(.folder) { throw .invalid }
    var place = try find(path)
    if creates, place.endsInSlash, place.entry != nil { throw .isFolder }
    if creates, place.inode == nil || flags.contains(.exclusive) {
      place.inode = try create(at: place, isFolder: false, &context)
    }
    let inode = try place.existing()
    if flags.contains(.folder), !inode.isFolder { throw .notFolder }
    if inode.isFolder, [.create, .write, .truncate].contains(where: flags.contains) {
      throw .isFolder
    }
    if flags.contains(.truncate), tree[inode].length > 0 {
      try make(.resize(inode, length: 0), &context)
    }
    let descriptor = freeDescriptor
    openFiles.append(OpenFile(inode: inode, flags: flags, descriptors: [descriptor]))
    return descriptor
  }

  mutating func close(_ descriptor: Int) throws(FileFailure) {
    let index = try index(of: descriptor)
    openFiles[index].descriptors.removeAll { $0 == descriptor }
    if openFiles[index].descriptors.isEmpty { openFiles.remove(at: index) }
  }

  mutating func duplicate(_ descriptor: Int) throws(FileFailure) -> Int {
    let index = try index(of: descriptor)
    let new = freeDescriptor
    openFiles[index].descriptors.append(new)
    return new
  }

  mutating func read(_ descriptor: Int, _ count: Int, at offset: Int?) throws(FileFailure)
    -> [UInt8]
  {
    guard count >= 0, offset ?? 0 >= 0 else { throw .invalid }
    let index = try index(of: descriptor)
    let file = openFiles[index]
    let start = offset ?? openFiles[index].position
    guard file.flags.contains(.read) else { throw .badDescriptor }
    if file.inode.isFolder { throw .isFolder }
    let bytes = tree[file.inode].read(start..<start + min(count, .max - start))
    if offset == nil { openFiles[index].position += bytes.count }
    return bytes
  }

  mutating func write<S>(
    _ descriptor: Int, _ bytes: [UInt8], at offset: Int?, isMapped: Bool = false,
    _ context: inout Context<S>
  ) throws(FileFailure) {
    guard offset ?? 0 >= 0 else { throw .invalid }
    let index = try index(of: descriptor)
    let file = openFiles[index]
    guard file.flags.contains(.write) else { throw .badDescriptor }
    if bytes.isEmpty { return }
    let flags = isMapped ? [] : file.flags
    let start = flags.contains(.append) ? tree[file.inode].length : offset ?? file.position
    guard start <= FileContent.maxLength - bytes.count else { throw .tooLarge }
    try make(.write(file.inode, offset: start, bytes: bytes), &context)
    if flags.contains(.sync) { try make(.sync(file.inode), &context) }
    if offset == nil { openFiles[index].position = start + bytes.count }
  }

  mutating func seek(_ descriptor: Int, by distance: Int, from origin: FileCall.Origin)
    throws(FileFailure) -> Int
  {
    let index = try index(of: descriptor)
    let file = openFiles[index]
    let base = origin == .start ? 0 : origin == .end ? tree[file.inode].length : file.position
    guard distance >= -base, distance <= FileContent.maxLength - base else { throw .invalid }
    openFiles[index].position = base + distance
    return base + distance
  }

  mutating func truncate<S>(_ descriptor: Int, to length: Int, _ context: inout Context<S>)
    throws(FileFailure)
  {
    guard length >= 0 else { throw .invalid }
    let file = openFiles[try index(of: descriptor)]
    guard file.flags.contains(.write) else { throw .invalid }
    guard length <= FileContent.maxLength else { throw .tooLarge }
    if length != tree[file.inode].length { try make(.resize(file.inode, length: length), &context) }
  }

  mutating func sync<S>(_ descriptor: Int, _ part: Range<Int>, _ context: inout Context<S>)
    throws(FileFailure)
  {
    let file: Inode = openFiles[try index(of: descriptor)].inode
    let part: Range<Int> = part.clamped(to: 0..<FileContent.maxLength)
    try make(
      .syncPart(file, start: part.lowerBound, end: part.upperBound, hasFailed: false), &context)
  }

  /// A lock belongs to one open file, so a node can be in conflict with itself.
  mutating func lock(_ descriptor: Int, _ kind: FileCall.Lock?) throws(FileFailure) {
    let index = try index(of: descriptor)
    openFiles[index].lock = nil
    guard let kind else { return }
    let held = openFiles.filter { $0.inode == openFiles[index].inode }.compactMap(\.lock)
    if held.contains(where: { $0 == .exclusive || kind == .exclusive }) { throw .locked }
    openFiles[index].lock = kind
  }
}
