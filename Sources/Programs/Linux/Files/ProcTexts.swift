import NocturneKit

/// The files in `/proc` and `/sys` about the whole machine, without their last line break.
///
/// - Source: proc(5).
enum MachineTexts {
  static let mounts: [(device: String, path: String, kind: String, volume: FileStatus.Volume)] = [
    ("/dev/root", "/", "ext4", .disk), ("proc", "/proc", "proc", .generated),
    ("shm", GeneratedFiles.memoryFolder, "tmpfs", .memory),
  ]

  static let all: [String: @Sendable (Kernel) -> String] = {
    var all: [String: @Sendable (Kernel) -> String] = constants.mapValues { text in { _ in text } }
    all["/proc/meminfo"] = { kernel in
      let free: Int = kernel.freeMemory / 1_024
      let sizes: KeyValuePairs<String, Int> = [
        "MemTotal": kernel.machine.memorySize / 1_024, "MemFree": free, "MemAvailable": free,
        "Buffers": 0, "Cached": 0, "SwapTotal": 0, "SwapFree": 0, "Shmem": 0,
      ]
      return sizes.map { "\($0): \($1) kB" }.joined(separator: "\n")
    }
    all["/proc/stat"] = { kernel in
      let work: Int = kernel.clock.processorTime / Nanoseconds.tick
      let times: String =
        "\(work) 0 0 \(max(kernel.clock.now / Nanoseconds.tick - work, 0)) 0 0 0 0 0 0"
      return "cpu  \(times)\ncpu0 \(times)\nbtime \(kernel.clock.bootTime / Nanoseconds.second)"
    }
    all["/proc/loadavg"] = { "0.00 0.00 0.00 1/\($0.threads.count) \($0.process.id)" }
    all["/proc/uptime"] = {
      let ticks: Int = $0.clock.now / Nanoseconds.tick
      return "\(ticks / 100).\(ticks / 10 % 10)\(ticks % 10) 0.00"
    }
    all["/proc/sys/kernel/hostname"] = { $0.machine.host }
    all["/proc/sys/kernel/random/boot_id"] = { uuid($0.machine.bootID) }
    all["/proc/sys/kernel/random/uuid"] = { uuid($0.randomBytes(16)) }
    return all
  }()

  private static let constants: [String: String] = [
    "/proc/cpuinfo":
      "processor\t: 0\nmodel name\t: \(Processor.name)\ncpu MHz\t\t: 1000.000\ncpu cores\t: 1\n",
    "/proc/filesystems": "nodev\tproc\nnodev\ttmpfs\n\text4",
    "/proc/version": "Linux version \(Machine.release) #1",
    "/proc/sys/fs/file-max": "\(Int.max)",
    "/proc/sys/fs/nr_open": "\(ResourceLimits.maxDescriptors)",
    "/proc/sys/kernel/osrelease": Machine.release,
    "/proc/sys/kernel/ostype": "Linux",
    "/proc/sys/kernel/pid_max": "4194304",
    "/proc/sys/kernel/threads-max": "\(Kernel.maxThreads)",
    "/proc/sys/net/core/somaxconn": "4096",
    "/proc/sys/net/ipv4/ip_local_port_range": "32768\t60999",
    "/proc/sys/vm/max_map_count": "1048576",
    "/proc/sys/vm/overcommit_memory": "1",
    "/proc/sys/vm/swappiness": "0",
    "/sys/devices/system/cpu/online": "0",
    "/sys/devices/system/cpu/possible": "0",
    "/sys/devices/system/cpu/present": "0",
  ]

  /// A random one, of version 4.
  private static func uuid(_ random: Bytes) -> String {
    var bytes: Bytes = random
    bytes[6] = bytes[6] & 0x0F | 0x40
    bytes[8] = bytes[8] & 0x3F | 0x80
    return [0..<4, 4..<6, 6..<8, 8..<10, 10..<16].map { Bytes(bytes[$0]).hex }.joined(
      separator: "-")
  }
}

/// The files in the folder of a process or a thread.
struct ProcessTexts {
  static let all: [String: @Sendable (ProcessTexts) -> String] = [
    "cgroup": { _ in "0::/\n" }, "cmdline": { $0.process.arguments.map { $0 + "\0" }.joined() },
    "comm": { $0.thread.name + "\n" }, "limits": { $0.limits }, "maps": { $0.maps },
    "environ": { $0.process.environment.map { $0 + "\0" }.joined() },
    "mountinfo": { _ in mountInfo }, "stat": { $0.stat }, "status": { $0.status },
    "mounts": { _ in
      MachineTexts.mounts.map { "\($0.device) \($0.path) \($0.kind) rw,noatime 0 0\n" }.joined()
    },
    "statm": { "\($0.memory.size / Layout.pageSize) \($0.residentPages) 0 0 0 0 0\n" },
  ]

  private let thread: GuestThread
  private let kernel: Kernel
  private var process: GuestProcess { thread.process }
  private var memory: Memory { process.memory }
  private var residentPages: Int { memory.residentSize / Layout.pageSize }
  private var state: String { process.stopSignal != nil ? "T" : thread.wait == nil ? "R" : "S" }

  init(_ thread: GuestThread, _ kernel: Kernel) {
    self.thread = thread
    self.kernel = kernel
  }

  private static var mountInfo: String {
    MachineTexts.mounts.enumerated().map { index, mount in
      "\(index + 1) 1 0:\(mount.volume.rawValue) / \(mount.path) rw,noatime - \(mount.kind) \(mount.device) rw\n"
    }.joined()
  }

  private var limits: String {
    func text(_ limit: Int) -> String { limit == RLIM_INFINITY ? "unlimited" : "\(limit)" }
    let rows: [[String]] = [
      ("file size", Resource.RLIMIT_FSIZE, "bytes"), ("stack size", .RLIMIT_STACK, "bytes"),
      ("processes", .RLIMIT_NPROC, "processes"), ("open files", .RLIMIT_NOFILE, "files"),
      ("address space", .RLIMIT_AS, "bytes"),
    ].map {
      ["Max " + $0, text(process.limits[$1].rlim_cur), text(process.limits[$1].rlim_max), $2]
    }
    return ([["Limit", "Soft Limit", "Hard Limit", "Units"]] + rows).map { row in
      zip(row, [26, 21, 21, 10]).map { $0 + String(repeating: " ", count: max($1 - $0.count, 1)) }
        .joined() + "\n"
    }.joined()
  }

  private var status: String {
    let user: String = Array(repeating: "\(kernel.machine.userID)", count: 4).joined(
      separator: "\t")
    let fields: KeyValuePairs<String, String> = [
      "Name": thread.name,
      "Umask": "0" + String(0o1000 + process.creationMask, radix: 8).dropFirst(),
      "State": state, "Tgid": "\(process.id)", "Pid": "\(thread.id)", "PPid": "\(process.parentID)",
      "TracerPid": "0", "Uid": user, "Gid": user, "VmSize": "\(memory.size / 1_024) kB",
      "VmRSS": "\(memory.residentSize / 1_024) kB", "Threads": "\(process.threads.count)",
      "CapEff": "0000000000000000", "Cpus_allowed_list": "0",
    ]
    return fields.map { "\($0):\t\($1)\n" }.joined()
  }

  private var stat: String {
    // The numbers are those of the fields in proc(5).
    let known: [Int: Int] = [
      4: process.parentID, 5: process.group, 6: process.session,
      14: process.processorTime / Nanoseconds.tick, 18: 20 + thread.niceness, 19: thread.niceness,
      20: process.threads.count, 22: process.startTime / Nanoseconds.tick, 23: memory.size,
      24: residentPages, 28: memory.stack.upperBound - Layout.pageSize,
    ]
    return (4...52).reduce("\(thread.id) (\(thread.name)) \(state)") { "\($0) \(known[$1] ?? 0)" }
      + "\n"
  }

  private var maps: String {
    memory.regions.map { region in
      let rights: String = zip("rwx", 0...).map { region.protection.has(1 << $1) ? "\($0)" : "-" }
        .joined()
      let name: String =
        region.source?.path ?? (region.range.overlaps(memory.stack) ? "[stack]" : "")
      return "\(region.range.lowerBound.hexadecimal)-\(region.range.upperBound.hexadecimal) "
        + "\(rights)\(region.isShared ? "s" : "p") \(region.offset.hexadecimal) 00:00 0 \(name)\n"
    }.joined()
  }
}

/// The files in `/proc/net`, from which `ss` and `netstat` list the sockets.
enum NetworkTexts {
  static let all: [String: @Sendable (Kernel) -> String] = [
    "tcp": { table(of: .SOCK_STREAM, $0) }, "udp": { table(of: .SOCK_DGRAM, $0) },
    "unix": { kernel in
      let sockets: [LocalSocket] = kernel.processes.flatMap(\.descriptors.files)
        .compactMap { $0 as? LocalSocket }
      var seen: Set<Int> = []
      return "Num       RefCount Protocol Flags    Type St Inode Path\n"
        + sockets.filter { seen.insert($0.inode).inserted }.map(\.procLine).joined()
    },
    "route": { _ in
      "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n"
        + "eth0\t0000000A\t00000000\t0001\t0\t0\t0\t000000FF\t0\t0\t0\n"
    },
  ]

  private static func table(of kind: SocketKind, _ kernel: Kernel) -> String {
    let header: String =
      "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n"
    let lines: [String] = kernel.network.openSockets.filter { $0.kind == kind }.compactMap(
      \.procLine)
    return header + lines.enumerated().map { "\($0): \($1)\n" }.joined()
  }
}
