import NocturneKit

/// The thing to which a path leads.
struct Location {
  enum Home {
    case real
    /// In `/proc`, `/sys` or `/dev`, or an open file without a path.
    case generated
    /// With `/dev/shm`.
    case disk
  }

  let home: Home
  /// Absolute, and without links or dots.
  let path: String
  /// The path for the engine, which has the rules for dots, slashes and moved folders.
  let wirePath: String
  /// The real link that has led away from the real files.
  var leavingLink: String?
  /// The open file that it is, whatever name that has by now.
  var file: OpenFile?
}

extension Location {
  init(of file: OpenFile) {
    let wirePath: String? = (file as? DiskFile)?.wirePath
    self.init(
      home: wirePath != nil ? .disk : file is RealFile ? .real : .generated,
      path: wirePath ?? file.path, wirePath: wirePath ?? "", file: file)
  }
}

// Finding files. A few are made up, the installed software is real, and the engine has the rest.
extension Kernel {
  private static let maxLinks: Int = 40
  private static let maxPathLength: Int = 4_096

  /// Finds the path of a call such as `fstatat`, with its `AT_` flags.
  func locate(at address: Int, in folder: Int = AT_FDCWD, flags: Int = 0) throws(Errno) -> Location
  {
    let path: String = try memory.string(at: address)
    guard path.isEmpty, flags.has(AT_EMPTY_PATH) else {
      return try locate(path, in: folder, followsLink: !flags.has(AT_SYMLINK_NOFOLLOW))
    }
    return folder == AT_FDCWD ? try locate(".", in: folder) : Location(of: try anyFile(folder))
  }

  /// - Parameter folder: The descriptor from which a relative path starts.
  /// - Parameter isName: Whether the call is about the last name itself, even if a slash follows.
  func locate(_ path: String, in folder: Int, followsLink: Bool = true, isName: Bool = false)
    throws(Errno) -> Location
  {
    guard !path.isEmpty else { throw .enoent }
    guard path.utf8.count < Self.maxPathLength else { throw .enametoolong }
    var walk: Walk = Walk(rest: path.pathNames.reversed())
    var wirePath: String? = path
    if path.utf8.first != UInt8(ascii: "/") {
      let base: OpenFile? = folder == AT_FDCWD ? process.folder : try anyFile(folder)
      guard base == nil || base is SeekableFile else { throw .enotdir }
      walk.names = (base?.path ?? machine.home).pathNames
      wirePath = (base == nil ? machine.home : (base as? DiskFile)?.wirePath).map {
        $0 + "/" + path
      }
    }
    let slash: String = path.utf8.last == UInt8(ascii: "/") ? "/" : ""
    if let file = try follow(&walk, followsLastLink: followsLink || !slash.isEmpty && !isName) {
      return Location(of: file)
    }
    var home: Location.Home = GeneratedFiles.contains(walk.path) ? .generated : .disk
    if real.contains(walk.path), !isHiddenByDisk(walk.path) {
      home = .real
      if !slash.isEmpty { try requirePassable(walk.path) }
    }
    return Location(
      home: home, path: walk.path, wirePath: (walk.isPlain ? wirePath : nil) ?? walk.path + slash,
      leavingLink: home == .disk ? walk.lastRealLink : nil)
  }

  private struct Walk {
    var names: [String] = []
    /// The names that are still to come, the next one last.
    var rest: [String]
    /// Whether it has passed only things that the engine knows, and no link.
    var isPlain: Bool = true
    var lastRealLink: String?

    var path: String { "/" + names.joined(separator: "/") }
  }

  /// Returns the open file at which the walk ends, if that is a link in `/proc/self/fd`.
  private func follow(_ walk: inout Walk, followsLastLink: Bool) throws(Errno) -> OpenFile? {
    var links: Int = 0
    while let name = walk.rest.popLast() {
      if name == "." { continue }
      if name == "..", walk.path == GeneratedFiles.memoryFolder { walk.isPlain = false }
      if name == ".." { _ = walk.names.popLast() } else { walk.names.append(name) }
      let here: String = walk.path
      let isReal: Bool = real.contains(here)
      let isGenerated: Bool = GeneratedFiles.contains(here)
      if isReal || isGenerated { walk.isPlain = false }
      guard !walk.rest.isEmpty || followsLastLink else { break }
      if isGenerated, walk.rest.isEmpty, let file = GeneratedFiles(self).file(atLink: here) {
        return file
      }
      guard let target = try target(ofLink: here) else {
        if isReal, !walk.rest.isEmpty { try requirePassable(here) }
        continue
      }
      links += 1
      guard links <= Self.maxLinks else { throw .eloop }
      if isReal { walk.lastRealLink = here }
      walk.isPlain = false
      walk.names = target.utf8.first == UInt8(ascii: "/") ? [] : walk.names.dropLast()
      walk.rest += target.pathNames.reversed()
    }
    return nil
  }

  /// Nil if the path is no link.
  func target(ofLink path: String) throws(Errno) -> String? {
    if GeneratedFiles.contains(path) { return GeneratedFiles(self).target(ofLink: path) }
    if real.contains(path), let status = try? real.status(of: path) {
      return status.kind == .link ? try real.target(ofLink: path) : nil
    }
    let standIn: String? = StandIns.target(ofLink: path)
    guard standIn != nil || !disk.linkNames.isEmpty && disk.linkNames.contains(path.lastName) else {
      return nil
    }
    guard let status = try? status(ofDiskPath: path) else { return standIn }
    return status.kind == .link ? status.target : nil
  }

  private func requirePassable(_ path: String) throws(Errno) {
    let isOnDisk: Bool = real.foldersOnDisk.contains(where: path.isInside)
    guard let status = isOnDisk ? try? real.status(of: path) : try real.status(of: path) else {
      return
    }
    guard status.kind == .folder else { throw .enotdir }
    guard status.permissions.has(X_OK) else { throw .eacces }
  }

  private func isHiddenByDisk(_ path: String) -> Bool {
    guard real.foldersOnDisk.contains(where: path.isInside) else { return false }
    guard (try? real.status(of: path)) != nil else { return true }
    return (try? status(ofDiskPath: path)).map { $0.kind != .folder } ?? false
  }

  // MARK: Opening

  /// - Parameter permissions: Those of a new file.
  func open(_ location: Location, flags: Int, permissions: Int = 0) throws(Errno) -> OpenFile {
    if let file = location.file { return try file.reopened(flags: flags) }
    switch location.home {
    case .real: return try real.open(location.path, flags: flags, self)
    case .generated: return try GeneratedFiles(self).open(location.path, flags: flags)
    case .disk:
      do { return try DiskFile(location, flags: flags, permissions: permissions, self) } catch {
        return try standIn(for: location, after: error, flags: flags)
      }
    }
  }

  func status(of location: Location) throws(Errno) -> FileStatus {
    if let file = location.file { return try file.status() }
    switch location.home {
    case .real: return try real.status(of: location.path)
    case .generated: return try GeneratedFiles(self).status(of: location.path)
    case .disk:
      do { return try status(ofDiskPath: location.wirePath) } catch {
        if error == .enoent, let target = StandIns.target(ofLink: location.path) {
          return status(.link, permissions: 0o777, size: target.utf8.count)
        }
        return try standIn(for: location, after: error, flags: O_RDONLY).status()
      }
    }
  }

  /// Makes the folders of a new name, if so far they are only shown, as `/etc` and `/run` are.
  func makeParentsIfShown(of location: Location) {
    makeFolderIfShown("/" + location.path.pathNames.dropLast().joined(separator: "/"))
  }

  func makeFolderIfShown(_ path: String) {
    guard path != "/", StandIns(self).isFolder(path), (try? status(ofDiskPath: path)) == nil else {
      return
    }
    makeFolderIfShown("/" + path.pathNames.dropLast().joined(separator: "/"))
    let mode: Int = FileStatus.Kind.folder.rawValue | StandIns.permissions(ofFolder: path)
    _ = try? callDisk("mknod", JSON(path), JSON(mode), JSON(""))
  }

  /// A file that the node's disk lacks, but that every machine has, such as `/etc/hosts`.
  private func standIn(for location: Location, after error: Errno, flags: Int) throws(Errno)
    -> OpenFile
  {
    guard error == .enoent, !flags.has(O_ACCMODE) else { throw error }
    if let file = StandIns(self).file(at: location.path, flags: flags) { return file }
    guard let link = location.leavingLink else { throw error }
    let thing: String = "\(location.path) ('--real' can show it; \(link.lastName) links to it)"
    throw lack(thing, .enoent, isRoutine: true)
  }
}
