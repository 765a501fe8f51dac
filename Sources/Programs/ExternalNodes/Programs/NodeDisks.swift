import NocturneHost
import NocturneKit

/// The folder of `--disks`. Each folder in it has a node's host name, and stands for its `/`.
package struct NodeDisks: Sendable {
  /// Every start of a node copies its files.
  private static let maxBytes = 256 << 20
  private static let maxEntries = 10_000

  /// By host name.
  private(set) var images = OrderedMap<String, DiskImage>()
  /// Nil without the option.
  private(set) var stamp: DiskStamp?

  init() {}

  /// Reads the folder. It ignores the files beside the nodes' folders, and hidden folders there.
  package init(reading path: String) throws(FileError) {
    var hosts: [String] = []
    for name in try FileSystem.entryNames(in: path) where !name.hasPrefix(".") {
      let real = "\(path)/\(name)"
      if FileSystem.kind(of: real) != .file, try Self.isFolder(real) { hosts.append(name) }
    }
    if hosts.isEmpty { throw FileError("use", path, reason: "it has no folder for a node") }
    var pending = hosts.map { (host: $0, file: "/") }[...]
    var bytesLeft = Self.maxBytes
    var digests: [Digest] = []
    // Nodes share no disk, so only the names on one host can be those of one file.
    var firstNames = OrderedMap<String, String>()
    while let (host, file) = pending.popFirst() {
      let real = "\(path)/\(host)\(file)"
      var bytes: [UInt8] = []
      let identity = FileSystem.hardLinkIdentity(of: real).map { "\(host)/\($0)" }
      let linked = identity.flatMap { firstNames[$0] }
      if let identity, linked == nil { firstNames[identity] = file }
      if file.hasSuffix("/") {
        for name in try FileSystem.entryNames(in: real) {
          pending.append((host, file + name + (try Self.isFolder(real + name) ? "/" : "")))
        }
      } else {
        bytes = try FileSystem.content(of: real, limit: Self.maxBytes)
      }
      if linked == nil { bytesLeft -= bytes.count }
      guard bytesLeft >= 0, digests.count / 2 + pending.count < Self.maxEntries else {
        throw FileError("use", path, reason: "it has over 256 MiB, or over 10,000 files")
      }
      do {
        if let linked {
          try images[host, default: DiskImage()].link(linked, as: file)
        } else {
          try images[host, default: DiskImage()].add(bytes, at: file)
        }
      } catch {
        throw FileError("use", real, reason: "a node's machine has a folder of this name")
      }
      // Every machine has these folders, and git drops them if they are empty.
      if ["/", "/node/", "/tmp/"].contains(file) { continue }
      digests += [Array((host + file).utf8), bytes].map { Hashing.blake2b($0) }
    }
    let name = (FileSystem.realPath(of: path) ?? path).split(separator: "/").last ?? "/"
    let digest = Hashing.blake2b(digests.flatMap(\.bytes)).hex.prefix(16)
    stamp = DiskStamp(name: String(name), digest: String(digest))
  }

  /// Refuses a link, because one in a stranger's folder could bring a private file into a run.
  private static func isFolder(_ path: String) throws(FileError) -> Bool {
    if FileSystem.isLink(path) {
      throw FileError("use", path, reason: "it is a symbolic link; put a copy in its place")
    }
    return FileSystem.kind(of: path) == .folder
  }

  /// Checks that the folder is the one that the scenario needs, and has only disks of its nodes.
  func validate(_ scenario: Scenario, _ hello: Hello, roles: [NodeRole]) throws(NodeRole.Mistake) {
    if let needed = scenario.disks, needed.digest != stamp?.digest {
      let given = stamp.map { ", and '\($0.name)' has other files or folders" } ?? ""
      throw .init(
        "disks", "this run was saved with the folder '\(needed.name)'\(given)",
        hint: "give that folder to '--disks'; '--set disks=off' makes a new run without it")
    }
    if stamp != nil, !hello.hasFiles {
      throw .init(
        "system", "'--disks' needs a system with files",
        hint: "declare them in the program of '--node'")
    }
    let hosts = roles.map(\.host)
    guard let name = images.keys.first(where: { !hosts.contains($0) }) else {
      return try requireFolders(of: roles)
    }
    throw .init(
      "roles", "'--disks' has the folder '\(name)', but no node has this host name",
      hint: hosts.isEmpty
        ? "add 'roles:'"
        : "rename the role or the folder; " + DidYouMean.formatKnownNames(hosts, kind: "hosts"))
  }

  private func requireFolders(of roles: [NodeRole]) throws(NodeRole.Mistake) {
    let named = roles.filter { images[$0.host] != nil }.map(\.hostPrefix)
    for role in roles where images[role.host] == nil && named.contains(role.hostPrefix) {
      throw .init(
        "roles.\(role.name)", "'--disks' has no folder '\(role.host)', unlike for its peers",
        hint: "make the folder for this number of nodes; an empty one gives a node no files")
    }
  }
}
