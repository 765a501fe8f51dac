import NocturneExternalNodes
import NocturneKit
import NocturneOutcomes

/// The real files that a program can read: the installed software, and what the user has named.
///
/// A link is followed only as the program sees it, so none leads to any other real file.
package final class RealFiles {
  /// `/lib64` has the dynamic linker. `/sbin` and `/etc/alternatives` have links into `/usr`.
  package static let systemFolders: [String] = [
    "/usr", "/lib", "/bin", "/opt", "/lib64", "/sbin", "/etc/alternatives",
  ]

  /// The path of the node's program, as that sees it.
  package let program: String
  /// The folders of `--real`.
  private let ownFolders: [String]
  private let executable: String
  private let hardware: any Hardware
  private var statuses: [String: Result<FileStatus, Errno>] = [:]
  private var loaded: Set<String> = []
  private var unreported: [String] = []
  /// The other files and links on which the run depends. Some of them do not exist.
  private var read: Set<String> = []
  private var unreportedReads: [String] = []
  /// The folders that the node's disk has too. There, its files come first.
  var foldersOnDisk: [String] = []

  /// - Parameter executable: The absolute path that the user has named.
  /// - Parameter target: The same, after all links.
  package init(executable: String, target: String, folders: [String], _ hardware: any Hardware) {
    let all: [String] = Self.systemFolders + folders
    let isVisible: Bool = [executable, target].allSatisfy { all.contains(where: $0.isInside) }
    program = isVisible ? executable : LinuxBinary.programFolder + "/" + executable.lastName
    ownFolders = folders
    self.executable = target
    self.hardware = hardware
  }

  var folders: [String] { Self.systemFolders + ownFolders }

  func contains(_ path: String) -> Bool {
    path == program || path == executable || folders.contains(where: path.isInside)
  }

  /// The place on the host of a path that the program sees.
  package func hostPath(of path: String) -> String {
    path == program && path.isInside(LinuxBinary.programFolder) ? executable : path
  }

  /// The status has only what a package fixes, and is the same for each user of the host.
  func status(of path: String) throws(Errno) -> FileStatus {
    if let known = statuses[path] { return try known.get() }
    let result = Result { () throws(Errno) -> FileStatus in
      var status: FileStatus = try hardware.status(ofReal: hostPath(of: path))
      guard [.file, .folder, .link].contains(status.kind) else { throw .enoent }
      let isOwn: Bool =
        hostPath(of: path) == executable || ownFolders.contains(where: path.isInside)
      if isOwn { status.permissions = status.permissions.has(0o100) ? 0o755 : 0o644 }
      if isOwn || status.kind != .file {
        status = FileStatus(status.kind, permissions: status.permissions, size: status.size)
      }
      if status.kind == .folder { status.size = Layout.pageSize }
      status.volume = .real
      status.inode = path.inode
      return status
    }
    statuses[path] = result
    // A script may only test whether one of the user's files exists.
    if ownFolders.contains(where: path.isInside), (try? result.get())?.kind == nil {
      noteReading(of: path)
    }
    return try result.get()
  }

  func target(ofLink path: String) throws(Errno) -> String {
    let target: String = try hardware.target(ofRealLink: path)
    noteReading(of: path)
    return target
  }

  func open(_ path: String, flags: Int, _ kernel: Kernel) throws(Errno) -> RealFile {
    let changes: Bool = flags.has(O_ACCMODE | O_TRUNC)
    let status: FileStatus
    do { status = try self.status(of: path) } catch {
      throw error == .enoent && flags.has(O_CREAT) ? .erofs : error
    }
    if flags.has(O_CREAT), flags.has(O_EXCL) { throw .eexist }
    if flags.has(O_DIRECTORY), status.kind != .folder { throw .enotdir }
    if status.kind == .link, !flags.has(O_PATH) { throw .eloop }
    if changes { throw status.kind == .folder ? .eisdir : .erofs }
    guard status.permissions.has(0o004) else { throw .eacces }
    // An interpreter reads its code, where other programs map theirs.
    if status.kind == .file {
      let isOwn: Bool = ownFolders.contains(where: path.isInside) && !path.hasSuffix(".pyc")
      if isOwn || path.hasSuffix(".jar") { noteLoading(of: path) } else { noteReading(of: path) }
    }
    let content: (any HostFile)? =
      status.kind == .file ? try hardware.open(real: hostPath(of: path)) : nil
    return RealFile(path, content, flags: flags, kernel)
  }

  func entries(of folder: String) throws(Errno) -> [SeekableFile.Entry] {
    try hardware.names(inReal: folder).sorted().compactMap { name in
      (try? status(of: folder + "/" + name)).map {
        SeekableFile.Entry(name: name, inode: $0.inode, kind: $0.kind)
      }
    }
  }

  // MARK: The code that has been loaded

  func noteLoading(of path: String?) {
    if let path, contains(path), loaded.insert(path).inserted { unreported.append(path) }
  }

  /// Python's cache comes and goes, so the source of a module counts in its place.
  private func noteReading(of path: String) {
    let name: String = path.replacing(/__pycache__\/([^.\/]+)\.[^\/]*pyc$/) { $0.1 + ".py" }
    guard !name.contains("__pycache__"), name != program, read.insert(name).inserted else { return }
    unreportedReads.append(name)
  }

  /// The fields `loaded` and `read` of a reply, if there is news.
  func takeLoadedFiles() -> [(String, JSON)] {
    defer { (unreported, unreportedReads) = ([], []) }
    let files: [(String, JSON)] = unreported.map { ($0, JSON(hostPath(of: $0))) }
    let others: [JSON] = unreportedReads.map { JSON($0) }
    return (files.isEmpty ? [] : [("loaded", JSON(object: files))])
      + (others.isEmpty ? [] : [("read", JSON(list: others))])
  }
}

/// A real file or folder, which is open for reading.
final class RealFile: SeekableFile {
  /// Nil for a folder.
  private let source: MappedSource?

  init(_ path: String, _ content: (any HostFile)?, flags: Int, _ kernel: Kernel) {
    source = content.map { MappedSource(path, $0) }
    super.init(path, flags: flags, kernel)
  }

  override func status() throws(Errno) -> FileStatus { try kernel.real.status(of: path) }

  override func reopened(flags: Int) throws(Errno) -> OpenFile {
    try kernel.real.open(path, flags: flags, kernel)
  }

  override func entries() throws(Errno) -> [Entry] {
    guard source == nil else { throw .enotdir }
    return try kernel.real.entries(of: path)
  }

  override func read(_ count: Int, at offset: Int) throws(Errno) -> Bytes {
    guard let source else { throw .eisdir }
    return source.file.read(count, at: offset)
  }

  override func mappedSource(isShared: Bool) throws(Errno) -> MappedSource? {
    guard let source else { throw .enodev }
    return source
  }
}

extension String {
  /// Whether this path is the folder, or is below it.
  package func isInside(_ folder: String) -> Bool {
    utf8.starts(with: folder.utf8)
      && utf8.dropFirst(folder.utf8.count).first.map { $0 == UInt8(ascii: "/") } != false
  }

  /// The names in a path. They are split as bytes, because an accent may follow a slash.
  var pathNames: [String] { utf8.split(separator: UInt8(ascii: "/")).map { String(Substring($0)) } }

  package var lastName: String { pathNames.last ?? "" }
}
