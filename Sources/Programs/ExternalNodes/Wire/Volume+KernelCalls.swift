import NocturneKit

// The calls on files that only the kernel for Linux programs makes. `DiskFile.swift` is its side.
extension Volume {
  private static let forms: CallForms = CallForms(
    "file call",
    [
      ["openat", "path", "flags", "mode"], ["mknod", "path", "mode", "target"], ["lstat", "path"],
      ["chmod", "path", "mode"], ["utimes", "path", "accessed", "modified"],
      ["pwrite", "descriptor", "bytes", "offset", "syncs"],
      ["store", "descriptor", "bytes", "offset"],
      ["getdents", "descriptor"],
      ["path", "descriptor"], ["links"], ["sync"],
    ])

  /// Returns nil if the call is one that every adapter has.
  mutating func performForKernel(_ json: JSON, _ context: inout Context<External>) throws -> JSON? {
    guard Self.forms.hasName(of: json) else { return nil }
    let (form, parts): ([String], [JSON]) = try Self.forms.read(json)
    func path() throws(WireError) -> String { try parts[1].string("a path") }
    func number(_ index: Int) -> Int { Int(parts[index].text) ?? 0 }
    switch form[0] {
    case "openat":
      let flags: [FileCall.OpenFlag] = try parts[2].list("the flags").map(FileCall.option)
      let descriptor: Int = try open(path(), flags, mode: FileMode(number(3)), &context)
      return JSON(list: [JSON(descriptor), try describe(status(ofOpen: descriptor))])
    case "mknod":
      let mode: FileMode = FileMode(number(2), target: try parts[3].hexadecimalBytes())
      try create(at: path(), mode: mode, &context)
    case "lstat": return try describe(status(at: path()))
    case "chmod": try setPermissions(at: path(), to: number(2), &context)
    case "utimes":
      try setTimes(at: path(), accessed: Int(parts[2].text), modified: Int(parts[3].text), &context)
    case "pwrite":
      let range: Range<Int> = try put(
        parts[2].hexadecimalBytes(), in: number(1), at: Int(parts[3].text),
        syncs: parts[4].flag(), &context)
      return JSON(list: [JSON(range.lowerBound), JSON(range.count)])
    case "store":
      try store(parts[2].hexadecimalBytes(), in: number(1), at: number(3), mayFail: false, &context)
    case "getdents":
      return JSON(
        list: try entries(of: number(1), &context).map {
          JSON(list: [JSON($0.name), JSON($0.number), JSON($0.mode.bits)])
        })
    case "path": return JSON(FileName.text(of: try self.path(ofOpen: number(1))))
    case "links": return JSON(list: namesOfLinks.map { JSON($0) })
    default: try syncAll(&context)
    }
    return Payload.null.json
  }

  private func describe(_ status: InodeStatus) -> JSON {
    let times: [(String, Int?)] = [
      ("atime", status.times.accessed), ("mtime", status.times.modified),
      ("ctime", status.times.changed),
    ]
    return JSON(
      object: [
        ("ino", JSON(status.number)), ("mode", JSON(status.mode.bits)),
        ("size", JSON(status.length)), ("blocks", JSON(status.blockCount)),
        ("nlink", JSON(linkCount(of: status))), ("inMemory", JSON(status.isInMemory)),
        ("target", JSON(FileName.text(of: status.mode.target))),
      ] + times.compactMap { name, time in time.map { (name, JSON($0)) } })
  }
}
