import NocturneCPlatform
import NocturneHost
import NocturneKit
import NocturneOutcomes

/// An executable or a script of `--binary`. It is never started itself: its node is a kernel, which
/// is this program again, and which loads it.
package struct LinuxBinary: Sendable {
  /// The first argument of a kernel's process. Without further ones, that only tests the machine.
  package static let kernelWord: String = "--linux-kernel"
  /// The start of the log line with which a kernel names a loop that makes no system call.
  package static let busyLoopPrefix: String = "busy loop in "
  /// The timer that every adapter of programs declares.
  package static let timerName: String = "wake"
  /// Here a program sees its own executable, so that a run does not depend on the place of that.
  package static let programFolder: String = "/program"
  /// The simulated machine has its own.
  private static let reservedFolders: [String] = ["/proc", "/sys", "/dev", "/node"]

  /// The absolute path, whose last name the program may depend on.
  package let path: String
  /// The same after all links.
  package let target: String
  /// The folders of `--real`.
  package let realFolders: [String]

  /// - Parameter name: A path, or a name in the current folder or on the `PATH`.
  package init(_ name: String, realFolders: [String]) throws(FileError) {
    let search: [Substring] = Subprocess.environmentVariable("PATH")?.split(separator: ":") ?? []
    let places: [String] = [name] + (name.contains("/") ? [] : search.map { "\($0)/\(name)" })
    let found: String = places.first { FileSystem.kind(of: $0) == .file } ?? name
    guard let target = FileSystem.realPath(of: found) else {
      throw FileError("run", name, code: ENOENT)
    }
    // Safe: the path is only read.
    guard FileSystem.kind(of: target) == .file, unsafe access(target, R_OK | X_OK) == 0 else {
      throw FileError("run", name, reason: "it is not an executable file; 'chmod +x' makes it one")
    }
    let folder: String = Path.parent(of: found)
    path = Path.join(
      FileSystem.realPath(of: folder.isEmpty ? "." : folder) ?? folder, Path.name(of: found))
    self.target = target
    self.realFolders = realFolders
  }

  /// Returns nil unless the arguments name a binary.
  package init?(kernelArguments words: [String]) {
    guard words.count >= 3 else { return nil }
    path = words[1]
    target = words[2]
    realFolders = Array(words[3...])
  }

  /// The paths by which a program may know a folder of `--real`: as typed, and after all links.
  package static func paths(ofReal name: String) throws(FileError) -> [String] {
    guard let target = FileSystem.realPath(of: name) else {
      throw FileError("show", name, code: ENOENT)
    }
    let whole: String = name.hasPrefix("/") ? name : try FileSystem.currentFolder() + "/" + name
    let parts: [Substring] = whole.split(separator: "/").filter { $0 != "." }
    let paths: [String] =
      [target] + (parts.contains("..") ? [] : ["/" + parts.joined(separator: "/")])
    let isReserved: Bool = paths.contains { path in
      ["/", "/tmp"].contains(path) || reservedFolders.contains { (path + "/").hasPrefix($0 + "/") }
    }
    if isReserved { throw FileError("show", name, reason: "each node has its own") }
    return paths.withoutDuplicates
  }

  /// Fails unless this machine can run a kernel.
  static func prepareMachine() throws(ChildFailure) {
    // A killed kernel cannot wait for its processes, and a container may have nobody who does.
    nocturne_adopt_orphans()
    let test: Subprocess.Outcome?
    do {
      test = try Subprocess(executable: Subprocess.ownExecutable(), arguments: [kernelWord]).run()
    } catch { test = nil }
    if test?.exitCode == 0 { return }
    let reason: String =
      test.map(\.errorText).flatMap { $0.isEmpty ? nil : $0 } ?? "its kernel does not start"
    throw ChildFailure(.invalid, "your program cannot run under '--binary': \(reason)")
  }
}

extension NodeCommand {
  package init(_ binary: LinuxBinary, timeoutMilliseconds: UInt64) throws(FileError) {
    let words: [String] = [LinuxBinary.kernelWord, binary.path, binary.target] + binary.realFolders
    self.init(
      words: [try Subprocess.ownExecutable()] + words, timeoutMilliseconds: timeoutMilliseconds)
    self.binary = binary
  }

  /// The roles that have a binary.
  var binaryRoles: [String] { roles.filter { $0.command.binary != nil }.map(\.name) }
}
