/// The files that describe the machine: those in `/proc`, `/sys` and `/dev`, and a few in `/etc`.
struct GeneratedFiles {
  private enum Content {
    case text(String)
    case folder([String])
    case link(String)
    case device(Device.Kind)
    /// The link to a pipe, or to anything else without a path.
    case open(OpenFile)
  }

  private let kernel: Kernel
  private var machine: Machine { kernel.machine }

  init(_ kernel: Kernel) { self.kernel = kernel }

  static func contains(_ path: String) -> Bool {
    ["/proc", "/sys", "/dev"].contains(where: path.isInside)
  }

  func target(ofLink path: String) -> String? {
    // Making the text of a file would be wasted here.
    guard path.hasPrefix("/dev/") || path.hasPrefix("/proc/"),
      case .link(let target) = content(of: path, onlyLinks: true)
    else { return nil }
    return target
  }

  /// What `readlink` gives for a descriptor without a path. No walk may follow it.
  func label(ofLink path: String) -> String? {
    guard case .open(let file) = content(of: path, onlyLinks: true) else { return nil }
    return file.path
  }

  func status(of path: String, followsLink: Bool) throws(Errno) -> FileStatus {
    if target(ofLink: path) != nil || !followsLink && label(ofLink: path) != nil {
      return kernel.status(.link, permissions: 0o777)
    }
    return try open(path, flags: OpenFlag.readOnly).status()
  }

  func open(_ path: String, flags: Int) throws(Errno) -> OpenFile {
    switch content(of: path) {
    case .device(let kind): return Device(kind, flags: flags, kernel)
    // Programs name their threads in this way.
    case .text where path.lastName == "comm" && flags.has(OpenFlag.accessMode):
      return Device(.null, flags: flags, kernel)
    case .text where flags.has(OpenFlag.accessMode): throw .eacces
    case .text where flags.has(OpenFlag.folder): throw .enotdir
    case .text(let text): return TextFile(path, text, kernel)
    case .folder(let names): return ListedFolder(path, names, kernel)
    case .open(let file): return file.reopened(flags: flags)
    case .link: throw .eloop
    case nil: throw kernel.lack("the file \(path)", .enoent, isListed: false)
    }
  }

  /// A file for a path that the node's disk lacks.
  func standIn(for path: String) -> OpenFile? {
    let text: String
    switch path {
    case "/etc/hosts":
      text = machine.hosts.enumerated().reduce("127.0.0.1 localhost\n") {
        $0 + "\(Machine.address(ofNode: $1.offset)) \($1.element)\n"
      }
    case "/etc/hostname": text = machine.host + "\n"
    case "/etc/nsswitch.conf": text = "hosts: files\npasswd: files\ngroup: files\n"
    case "/etc/passwd":
      text =
        "root:x:0:0::/:/bin/sh\n"
        + "\(machine.user):x:\(machine.userID):\(machine.userID)::\(machine.home):/bin/sh\n"
    case "/etc/group": text = "root:x:0:\n\(machine.user):x:\(machine.userID):\n"
    default:
      let names: [String] = kernel.real.names(below: path)
      return names.isEmpty ? nil : ListedFolder(path, names, kernel)
    }
    return TextFile(path, text, kernel)
  }

  private func content(of path: String, onlyLinks: Bool = false) -> Content? {
    let names: [String] = path.pathNames
    if names.count >= 2, names[0] == "proc", let id = Int(names[1]) {
      let thread: GuestThread? =
        kernel.processes.first { $0.id == id }?.threads.first
        ?? kernel.threads.first { $0.id == id }
      return thread.flatMap { content(of: names.dropFirst(2), of: $0, onlyLinks: onlyLinks) }
    }
    switch path {
    case "/proc/self": return .link("\(kernel.process.id)")
    case "/proc/thread-self": return .link("\(kernel.process.id)/task/\(kernel.current.id)")
    case "/dev/fd": return .link("/proc/self/fd")
    case "/dev/shm": return .link("/tmp")
    case "/dev/stdin": return .link("fd/0")
    case "/dev/stdout": return .link("fd/1")
    case "/dev/stderr": return .link("fd/2")
    case _ where onlyLinks: return nil
    case Channel.name: return kernel.channel.map(Content.open)
    case "/proc": return .folder(kernel.processes.map { "\($0.id)" })
    case "/dev", "/sys": return .folder([])
    case _ where names.count == 2 && names[0] == "dev":
      return Device.Kind(rawValue: names[1]).map(Content.device)
    default: return text(aboutMachineAt: path).map { .text($0 + "\n") }
    }
  }

  private func text(aboutMachineAt path: String) -> String? {
    let memory: String = "\(machine.memorySize / 1_024) kB"
    let cpus: String = "/sys/devices/system/cpu/"
    return switch path {
    case "/proc/meminfo":
      "MemTotal: \(memory)\nMemFree: \(memory)\nMemAvailable: \(memory)\nBuffers: 0 kB\n"
        + "Cached: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB"
    case "/proc/cpuinfo":
      "processor\t: 0\nmodel name\t: \(Processor.name)\ncpu MHz\t\t: 1000.000\ncpu cores\t: 1\n"
    case "/proc/stat": "cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nbtime \(machine.date)"
    case "/proc/loadavg": "0.00 0.00 0.00 1/\(kernel.threads.count) \(kernel.process.id)"
    case "/proc/uptime": "\(kernel.clock.now / Nanoseconds.second).00 0.00"
    case "/proc/mounts": "/dev/root / ext4 rw 0 0"
    case "/proc/sys/kernel/hostname": machine.host
    case "/proc/sys/kernel/osrelease": Machine.release
    case "/proc/sys/net/core/somaxconn": "4096"
    case "/proc/sys/vm/overcommit_memory": "1"
    case "/proc/sys/vm/max_map_count": "1048576"
    case cpus + "online", cpus + "possible", cpus + "present": "0"
    default: nil
    }
  }

  // MARK: Processes and threads

  private func content(of names: ArraySlice<String>, of thread: GuestThread, onlyLinks: Bool)
    -> Content?
  {
    let process: GuestProcess = thread.process
    let number: Int? = names.dropFirst().first.flatMap { Int($0) }
    switch (names.first, names.count) {
    case ("exe", 1): return .link(process.memory.executable)
    case ("cwd", 1): return .link(process.folder?.path ?? machine.home)
    case ("fd", 2):
      let file: OpenFile? = number.flatMap { process.descriptors[$0]?.file }
      return file.map { $0 is SeekableFile && !($0 is UnnamedFile) ? .link($0.path) : .open($0) }
    case ("task", 2...):
      return process.threads.first { $0.id == number }
        .flatMap { content(of: names.dropFirst(2), of: $0, onlyLinks: onlyLinks) }
    case _ where onlyLinks: return nil
    case (nil, _): return .folder([])
    case ("task", _): return .folder(process.threads.map { "\($0.id)" })
    case ("fd", 1):
      let open: [Int] = process.descriptors.entries.indices.filter {
        process.descriptors[$0] != nil
      }
      return .folder(open.map { "\($0)" })
    case (let name?, 1): return text(name, of: thread).map(Content.text)
    default: return nil
    }
  }

  private func text(_ name: String, of thread: GuestThread) -> String? {
    let process: GuestProcess = thread.process
    let state: String = thread.wait == nil ? "R" : "S"
    switch name {
    case "comm": return thread.name + "\n"
    case "cmdline": return process.arguments.map { $0 + "\0" }.joined()
    case "maps": return process.memory.regions.map { line(of: $0, in: process.memory) }.joined()
    case "statm": return "0 0 0 0 0 0 0\n"
    case "mounts": return text(aboutMachineAt: "/proc/mounts").map { $0 + "\n" }
    case "limits":
      let limits: [Int] = process.limits.values[ResourceLimits.descriptors]
      return
        "Limit  Soft Limit  Hard Limit  Units\nMax open files  \(limits[0])  \(limits[1])  files\n"
    case "status":
      return "Name:\t\(thread.name)\nState:\t\(state)\nTgid:\t\(process.id)\nPid:\t\(thread.id)\n"
        + "TracerPid:\t0\nVmSize:\t0 kB\nVmRSS:\t0 kB\nThreads:\t\(process.threads.count)\n"
    case "stat":
      // The numbers are those of the fields in proc(5).
      let known: [Int: Int] = [
        4: process.parent?.id ?? 1, 5: process.group, 6: process.session, 20: process.threads.count,
        28: process.memory.stack.upperBound - Layout.pageSize,
      ]
      return (4...52).reduce("\(thread.id) (\(thread.name)) \(state)") { "\($0) \(known[$1] ?? 0)" }
        + "\n"
    default: return nil
    }
  }

  private func line(of region: Region, in memory: Memory) -> String {
    let rights: String = zip("rwx", 0...).map { region.protection.has(1 << $1) ? "\($0)" : "-" }
      .joined()
    let name: String = region.source?.path ?? (region.range.overlaps(memory.stack) ? "[stack]" : "")
    return "\(region.range.lowerBound.hexadecimal)-\(region.range.upperBound.hexadecimal) "
      + "\(rights)\(region.isShared ? "s" : "p") \(region.offset.hexadecimal) 00:00 0 \(name)\n"
  }
}

/// A generated file, with the text that it had when it was opened.
private final class TextFile: SeekableFile {
  private let text: Bytes

  init(_ path: String, _ text: String, _ kernel: Kernel) {
    self.text = text.guestBytes
    super.init(path, flags: OpenFlag.readOnly, kernel)
  }

  override func status() -> FileStatus {
    kernel.status(.file, permissions: 0o444, size: text.count)
  }

  override func read(_ count: Int, at offset: Int) -> Bytes {
    Bytes(text.dropFirst(offset).prefix(count))
  }
}

/// A generated folder.
private final class ListedFolder: SeekableFile {
  private let names: [String]

  init(_ path: String, _ names: [String], _ kernel: Kernel) {
    self.names = names
    super.init(path, flags: OpenFlag.readOnly, kernel)
  }

  override func status() -> FileStatus { kernel.status(.folder, permissions: 0o555) }

  override func entries() -> [Entry] {
    names.map { Entry(name: $0, status: FileStatus(.unknown, permissions: 0)) }
  }
}
