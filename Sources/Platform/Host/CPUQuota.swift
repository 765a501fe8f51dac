/// The CPU time that Linux's control groups allow, as `docker run --cpus` and Kubernetes set it.
enum CPUQuota {
  /// The quota of this process in processors, rounded up; nil if it has none.
  static let processors: Int? = read { path in
    (try? FileSystem.content(of: path, isStream: true)).map { String(decoding: $0, as: UTF8.self) }
  }

  /// The smallest quota of the process's group and of the groups above it, in version 1 or 2.
  static func read(from file: (String) -> String?) -> Int? {
    func lines(_ path: String) -> [Substring] { (file(path) ?? "").split(separator: "\n") }
    let groups: [[Substring]] = lines("/proc/self/cgroup")
      .map { $0.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false) }
      .filter { $0.count == 3 }
    var quotas: [Int] = []
    for line in lines("/proc/self/mountinfo") {
      // The fields: two IDs, device, root, mount point, options…, "-", type, source, options.
      let fields: [Substring] = line.split(separator: " ")
      guard fields.count >= 10 else { continue }
      let type: Substring = fields[fields.count - 3]
      let isUnified: Bool = type == "cgroup2"
      guard isUnified || type == "cgroup" && namesCPU(fields[fields.count - 1]),
        let group = groups.first(where: { isUnified ? $0[1].isEmpty : namesCPU($0[1]) })
      else { continue }
      let names: [String] = isUnified ? ["cpu.max"] : ["cpu.cfs_quota_us", "cpu.cfs_period_us"]
      for folder in folders(of: group[2], root: fields[3], mountPoint: fields[4]) {
        let words: [Substring] = names.flatMap {
          (file(Path.join(folder, $0)) ?? "").split(whereSeparator: \.isWhitespace)
        }
        // A group without a quota has "max" or -1.
        guard words.count == 2, let quota = Int(words[0]), let period = Int(words[1]),
          quota > 0, period > 0
        else { continue }
        quotas.append((quota - 1) / period + 1)
      }
    }
    return quotas.min()
  }

  private static func namesCPU(_ controllers: Substring) -> Bool {
    controllers.split(separator: ",").contains("cpu")
  }

  /// The folders from the mount point down to the group. A container mounts only its own part.
  private static func folders(of group: Substring, root: Substring, mountPoint: Substring)
    -> [String]
  {
    let path: [Substring] = group.split(separator: "/")
    let mounted: [Substring] = root.split(separator: "/")
    let below: [Substring] = path.starts(with: mounted) ? Array(path[mounted.count...]) : []
    return (0...below.count).map { ([mountPoint] + below[..<$0]).joined(separator: "/") }
  }
}
