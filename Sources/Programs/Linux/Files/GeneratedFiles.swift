/// The files that describe the machine: those in `/proc`, `/sys` and `/dev`.
struct GeneratedFiles {
  private enum Content {
    case text(() -> String)
    case folder([String])
    case link(String)
    case device(Device.Kind)
    /// A link that leads to an open file itself, and not to its path.
    case open(OpenFile)
  }

  /// The engine keeps its files.
  static let memoryFolder: String = "/dev/shm"
  private static let links: [String: String] = [
    "/dev/fd": "/proc/self/fd", "/dev/stdin": "fd/0", "/dev/stdout": "fd/1", "/dev/stderr": "fd/2",
    "/proc/mounts": "self/mounts", "/proc/net": "self/net",
  ]

  private let kernel: Kernel

  init(_ kernel: Kernel) { self.kernel = kernel }

  static func contains(_ path: String) -> Bool {
    ["/proc", "/sys", "/dev"].contains(where: path.isInside) && !path.isInside(memoryFolder)
  }

  func target(ofLink path: String) -> String? {
    switch content(of: path) {
    case .link(let target): target
    case .open(let file): file.path
    case .text, .folder, .device, nil: nil
    }
  }

  func file(atLink path: String) -> OpenFile? {
    if case .open(let file) = content(of: path) { file } else { nil }
  }

  /// It follows no link.
  func status(of path: String) throws(Errno) -> FileStatus {
    if target(ofLink: path) != nil { return status(.link, permissions: 0o777) }
    return try open(path, flags: O_RDONLY).status()
  }

  private func status(_ kind: FileStatus.Kind, permissions: Int) -> FileStatus {
    var status: FileStatus = kernel.status(kind, permissions: permissions)
    status.volume = .generated
    return status
  }

  func open(_ path: String, flags: Int) throws(Errno) -> OpenFile {
    // A process without a terminal gets this error on any machine.
    if path == "/dev/tty" { throw .enxio }
    switch content(of: path) {
    case .device where flags.has(O_DIRECTORY), .text where flags.has(O_DIRECTORY): throw .enotdir
    case .device(let kind): return Device(kind, flags: flags, kernel)
    case .text where path.lastName == "comm" && flags.has(O_ACCMODE):
      return ThreadName(of: thread(at: path) ?? kernel.current, flags: flags, kernel)
    case .text where flags.has(O_ACCMODE): throw kernel.lack("changes of \(path)", .eacces)
    case .text(let text):
      return MadeUpFile(path, status(.file, permissions: 0o444), text: text(), kernel)
    case .folder where flags.has(O_ACCMODE): throw .eisdir
    case .folder(let names):
      return MadeUpFile(path, status(.folder, permissions: 0o555), names: names, kernel)
    case .link, .open: throw .eloop
    case nil where path == "/dev/ptmx": throw kernel.lack("terminals", .enoent)
    case nil: throw kernel.lack("the file \(path)", .enoent, isRoutine: true)
    }
  }

  /// The thread that the last number in a path names.
  private func thread(at path: String) -> GuestThread? {
    let id: Int? = path.pathNames.compactMap { Int($0) }.last
    return kernel.threads.first { $0.id == id }
  }

  private func content(of path: String) -> Content? {
    let names: [String] = path.pathNames
    if names.count >= 2, names[0] == "proc", let id = Int(names[1]) {
      let thread: GuestThread? =
        kernel.processes.first { $0.id == id }?.threads.first
        ?? kernel.threads.first { $0.id == id }
      return thread.flatMap { content(of: names.dropFirst(2), of: $0) }
    }
    if let target = Self.links[path] { return .link(target) }
    if let text = MachineTexts.all[path] { return .text { text(kernel) + "\n" } }
    switch path {
    case "/proc/self": return .link("\(kernel.process.id)")
    case "/proc/thread-self": return .link("\(kernel.process.id)/task/\(kernel.current.id)")
    case Channel.name: return kernel.channel.map(Content.open)
    case "/dev": return .folder(Device.Kind.allCases.map(\.rawValue) + ["shm"] + known(below: path))
    case "/proc":
      let living: [GuestProcess] = kernel.processes.filter { !$0.hasEnded }
      return .folder(known(below: path) + ["self", "thread-self"] + living.map { "\($0.id)" })
    case _ where names.count == 2 && names[0] == "dev":
      return Device.Kind(rawValue: names[1]).map(Content.device)
    default:
      let known: [String] = known(below: path)
      return known.isEmpty ? nil : .folder(known)
    }
  }

  private func known(below folder: String) -> [String] {
    (Array(MachineTexts.all.keys) + Self.links.keys).names(below: folder).sorted()
  }

  private func content(of names: ArraySlice<String>, of thread: GuestThread) -> Content? {
    let process: GuestProcess = thread.process
    let number: Int? = names.dropFirst().first.flatMap { Int($0) }
    switch (names.first, names.count) {
    case (nil, _):
      return .folder(["cwd", "exe", "fd", "net", "root", "task"] + ProcessTexts.all.keys.sorted())
    case ("exe", 1): return .link(process.memory.executable)
    case ("root", 1): return .link("/")
    case ("cwd", 1): return .link(process.folder?.path ?? kernel.machine.home)
    case ("fd", 1):
      let entries: [DescriptorTable.Entry?] = process.descriptors.entries
      return .folder(entries.indices.filter { entries[$0] != nil }.map { "\($0)" })
    case ("fd", 2): return number.flatMap { process.descriptors[$0]?.file }.map(Content.open)
    case ("task", 1): return .folder(process.threads.map { "\($0.id)" })
    case ("task", _):
      return process.threads.first { $0.id == number }.flatMap {
        content(of: names.dropFirst(2), of: $0)
      }
    case ("net", 1): return .folder(NetworkTexts.all.keys.sorted())
    case ("net", 2):
      return NetworkTexts.all[names.last ?? ""].map { text in .text { text(kernel) } }
    case (let name?, 1):
      return ProcessTexts.all[name].map { text in .text { text(ProcessTexts(thread, kernel)) } }
    default: return nil
    }
  }
}

/// A thread's file `comm`, which is open for writing.
private final class ThreadName: OpenFile {
  private let thread: GuestThread

  init(of thread: GuestThread, flags: Int, _ kernel: Kernel) {
    self.thread = thread
    super.init(flags: flags, kernel)
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) -> Int {
    thread.rename(to: bytes)
    return bytes.count
  }
}
