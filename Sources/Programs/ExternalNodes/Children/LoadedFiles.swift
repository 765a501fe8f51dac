import NocturneHost
import NocturneKit
import Synchronization

/// The real files on which the runs of this command have depended, such as scripts and libraries.
package enum LoadedFiles {
  /// Each file is hashed once in a command, when a run first reports it.
  private static let digests: Mutex<[String: String]> = Mutex([:])
  /// The files that the command names. Those count by their content alone, wherever they are.
  private static let named: Mutex<Set<String>> = Mutex([])

  /// The digest of each of the others, by its path on this machine.
  package static var all: [String: String] {
    let known: Set<String> = named.withLock(\.self)
    return digests.withLock(\.self).filter { !known.contains($0.key) }
  }

  /// Returns the content of a file that the command names.
  static func content(ofNamed path: String) -> [UInt8] {
    named.withLock { _ = $0.insert(FileSystem.realPath(of: path) ?? path) }
    return (try? FileSystem.content(of: path, limit: 1 << 32)) ?? []
  }

  /// Adds a file, and returns its digest.
  @discardableResult
  static func note(_ path: String) -> String {
    digests.withLock { known in
      let digest: String = known[path] ?? currentDigest(of: path)
      known[path] = digest
      return digest
    }
  }

  /// A link counts by its target's name. The digest is empty if nothing is at this path.
  package static func currentDigest(of path: String) -> String {
    guard let kind = FileSystem.kind(of: path, followsLink: false) else { return "" }
    var target: [UInt8] = [UInt8](repeating: 0, count: 4_096)
    // Safe: the call writes at most so many bytes.
    let length: Int = unsafe target.withUnsafeMutableBytes {
      unsafe readlink(path, $0.assumingMemoryBound(to: CChar.self).baseAddress!, $0.count)
    }
    let bytes: [UInt8]? =
      kind == .file
      ? try? FileSystem.content(of: path, limit: .max >> 1) : Array(target.prefix(max(length, 0)))
    return String(Hashing.blake2b(bytes ?? []).hex.prefix(16))
  }
}
