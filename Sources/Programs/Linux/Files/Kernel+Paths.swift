import NocturneKit

/// The thing to which a path leads.
struct Location {
  enum Home {
    case real
    /// In `/proc`, `/sys` or `/dev`.
    case generated
    case disk
  }

  let home: Home
  /// Absolute, and without links or dots.
  let path: String
  /// The path for the engine, which has the rules for dots, slashes and moved folders.
  let wirePath: String
  /// The real link that has led away from the real files.
  var leavingLink: String?
  var followsLink: Bool = true
}

// Finding files. A few are made up, the installed software is real, and the engine has the rest.
extension Kernel {
  private static let maxLinks: Int = 40
  private static let maxPathLength: Int = 4_096

  /// Notes the real folders that the node's disk has too, as for a role's file in `/usr/local/etc`.
  func findRealFoldersOnDisk() {
    real.foldersOnDisk = real.folders.filter { askDisk([JSON("stat"), JSON($0)]).error == nil }
  }

  /// - Parameter folder: The descriptor from which a relative path starts.
  func locate(_ path: String, in folder: Int, followsLink: Bool = true) throws(Errno) -> Location {
    guard !path.isEmpty else { throw .enoent }
    guard path.utf8.count < Self.maxPathLength else { throw .enametoolong }
    var start: String = "/"
    var wirePath: String? = path
    if path.utf8.first != UInt8(ascii: "/") {
      let base: OpenFile? = folder == PathFlag.currentFolder ? process.folder : try file(folder)
      guard base == nil || base is SeekableFile else { throw .enotdir }
      start = base?.path ?? machine.home
      wirePath = (base == nil ? machine.home : (base as? DiskFile)?.wirePath).map {
        $0 + "/" + path
      }
    }
    let walk: Walk = try walk(path, from: start, followsLink: followsLink)
    var home: Location.Home = GeneratedFiles.contains(walk.path) ? .generated : .disk
    if real.contains(walk.path), try isHiddenByDisk(walk.path) == false { home = .real }
    return Location(
      home: home, path: walk.path, wirePath: walk.hasLeftDisk ? walk.path : wirePath ?? walk.path,
      leavingLink: home == .disk ? walk.lastRealLink : nil, followsLink: followsLink)
  }

  private struct Walk {
    var path: String = ""
    /// Whether it has passed something that the engine does not know.
    var hasLeftDisk: Bool = false
    var lastRealLink: String?
  }

  private func walk(_ path: String, from start: String, followsLink: Bool) throws(Errno) -> Walk {
    var walk: Walk = Walk()
    var names: [String] = start.pathNames
    var rest: [String] = path.pathNames.reversed()
    var links: Int = 0
    let endsInSlash: Bool = path.utf8.last == UInt8(ascii: "/")
    while let name = rest.popLast() {
      if name == ".." { _ = names.popLast() } else if name != "." { names.append(name) }
      let here: String = "/" + names.joined(separator: "/")
      let isPassed: Bool = !rest.isEmpty || endsInSlash
      let isReal: Bool = real.contains(here)
      guard isReal || GeneratedFiles.contains(here) else { continue }
      walk.hasLeftDisk = true
      guard isPassed || followsLink, let target = try target(ofLink: here) else {
        if isPassed, isReal { try requirePassable(here) }
        continue
      }
      links += 1
      guard links <= Self.maxLinks else { throw .eloop }
      if isReal { walk.lastRealLink = here }
      names = target.hasPrefix("/") ? [] : names.dropLast()
      rest += target.pathNames.reversed()
    }
    walk.path = "/" + names.joined(separator: "/")
    return walk
  }

  /// Nil if the path is no link.
  func target(ofLink path: String) throws(Errno) -> String? {
    guard real.contains(path) else { return GeneratedFiles(self).target(ofLink: path) }
    return (try? real.status(of: path))?.kind == .link ? try real.target(ofLink: path) : nil
  }

  private func requirePassable(_ path: String) throws(Errno) {
    let isOnDisk: Bool = real.foldersOnDisk.contains(where: path.isInside)
    guard let status = isOnDisk ? try? real.status(of: path) : try real.status(of: path) else {
      return
    }
    guard status.kind == .folder else { throw .enotdir }
    guard status.permissions.has(0o001) else { throw .eacces }
  }

  private func isHiddenByDisk(_ path: String) throws(Errno) -> Bool {
    guard real.foldersOnDisk.contains(where: path.isInside) else { return false }
    guard (try? real.status(of: path)) != nil else { return true }
    return try diskAnswer("stat", JSON(path)).value["folder"]?.boolean == false
  }

  // MARK: Opening

  func open(_ path: String, in folder: Int, flags: Int) throws(Errno) -> OpenFile {
    let location: Location = try locate(
      path, in: folder, followsLink: !flags.has(OpenFlag.noFollow))
    switch location.home {
    case .real: return try real.open(location.path, flags: flags, self)
    case .generated: return try GeneratedFiles(self).open(location.path, flags: flags)
    case .disk:
      do { return try DiskFile(location, flags: flags, self) } catch {
        return try standIn(for: location, after: error, flags: flags)
      }
    }
  }

  func status(of location: Location) throws(Errno) -> FileStatus {
    switch location.home {
    case .real: return try real.status(of: location.path)
    case .generated:
      return try GeneratedFiles(self).status(of: location.path, followsLink: location.followsLink)
    case .disk:
      do { return try status(ofDiskPath: location.wirePath) } catch {
        return try standIn(for: location, after: error, flags: OpenFlag.readOnly).status()
      }
    }
  }

  /// Makes the folders of a new name, if so far they only lead to real files, as `/etc` does.
  func makeParentsIfShown(of location: Location) throws(Errno) {
    let folders: [String] = location.path.pathNames.dropLast().reduce([]) {
      $0 + [($0.last ?? "") + "/" + $1]
    }
    guard let parent = folders.last, !real.names(below: parent).isEmpty else { return }
    for folder in folders { _ = try diskAnswer("mkdir", JSON(folder)) }
  }

  /// A file that the node's disk lacks, but that every machine has, such as `/etc/hosts`.
  private func standIn(for location: Location, after error: Errno, flags: Int) throws(Errno)
    -> OpenFile
  {
    guard error == .enoent, !flags.has(OpenFlag.accessMode) else { throw error }
    if let file = GeneratedFiles(self).standIn(for: location.path) { return file }
    guard let link = location.leavingLink else { throw error }
    let thing: String = "\(location.path) ('--real' can show it; \(link.lastName) links to it)"
    throw lack(thing, .enoent, isListed: false)
  }
}
