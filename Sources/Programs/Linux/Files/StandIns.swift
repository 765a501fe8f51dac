/// The files and folders that every machine has, wherever the node's disk has none of that name.
struct StandIns {
  /// A folder comes onto the disk when the program first puts something into it.
  private static let folders: [String] = [
    "/dev", "/proc", "/sys", "/run/lock", "/var/lib", "/var/log", "/var/tmp",
  ]
  private static let links: [String: String] = [
    "/var/run": "/run", "/var/lock": "/run/lock", "/etc/mtab": "/proc/self/mounts",
    "/etc/os-release": "/usr/lib/os-release",
  ]
  private static let files: [String] = [
    "group", "hostname", "hosts", "machine-id", "nsswitch.conf", "passwd", "protocols",
    "resolv.conf", "services", "timezone",
  ].map { "/etc/" + $0 }

  private let kernel: Kernel

  init(_ kernel: Kernel) { self.kernel = kernel }

  static func target(ofLink path: String) -> String? { links[path] }

  static func permissions(ofFolder path: String) -> Int {
    ["/var/tmp", "/run/lock"].contains(path) ? 0o1777 : 0o755
  }

  /// The names in a folder that are such files, or that lead towards real files.
  func names(in folder: String) -> [String] {
    let paths: [String] =
      Self.folders + Self.files + Self.links.keys.sorted() + kernel.real.folders
      + [kernel.real.program]
    return paths.names(below: folder)
  }

  func isFolder(_ path: String) -> Bool { Self.folders.contains(path) || !names(in: path).isEmpty }

  func file(at path: String, flags: Int) -> OpenFile? {
    var status: FileStatus
    if isFolder(path) {
      status = kernel.status(.folder, permissions: Self.permissions(ofFolder: path))
    } else if Self.files.contains(path), !flags.has(O_DIRECTORY) {
      status = kernel.status(.file, permissions: 0o644, size: text(of: path).guestBytes.count)
    } else {
      return nil
    }
    status.volume = .disk
    return status.kind == .folder
      ? MadeUpFile(path, status, names: names(in: path), kernel)
      : MadeUpFile(path, status, text: text(of: path), kernel)
  }

  private func text(of path: String) -> String {
    let machine: Machine = kernel.machine
    let user: String = "\(machine.user):x:\(machine.userID):"
    return switch path.lastName {
    case "hosts":
      machine.hosts.enumerated().reduce("127.0.0.1 localhost\n") {
        $0 + "\(Machine.address(ofNode: $1.offset)) \($1.element)\n"
      }
    case "hostname": machine.host + "\n"
    case "machine-id":
      String(repeating: "0", count: 24) + (0x1000_0000 + machine.index).hexadecimal + "\n"
    case "nsswitch.conf":
      ["passwd", "group", "hosts", "protocols", "services"].map { $0 + ": files\n" }.joined()
    case "passwd":
      "root:x:0:0::/:/bin/sh\n\(user)\(machine.userID)::\(machine.home):/bin/sh\n"
        + "nobody:x:65534:65534::/nonexistent:/usr/sbin/nologin\n"
    case "group": "root:x:0:\n\(user)\nnogroup:x:65534:\n"
    case "protocols": "ip 0 IP\nicmp 1 ICMP\ntcp 6 TCP\nudp 17 UDP\nipv6 41 IPv6\nsctp 132 SCTP\n"
    case "resolv.conf": "nameserver 127.0.0.1\n"
    case "services": Self.services.map { "\($0) \($1)/tcp\n\($0) \($1)/udp\n" }.joined()
    default: "Etc/UTC\n"
    }
  }

  /// - Source: IANA's registry of service names.
  private static let services: KeyValuePairs<String, Int> = [
    "echo": 7, "daytime": 13, "qotd": 17, "ftp": 21, "ssh": 22, "telnet": 23, "smtp": 25,
    "domain": 53, "http": 80, "ntp": 123, "snmp": 161, "ldap": 389, "https": 443, "rsync": 873,
    "mysql": 3_306, "epmd": 4_369, "postgresql": 5_432, "amqp": 5_672, "redis": 6_379,
    "http-alt": 8_080,
  ]
}
