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
  /// The start of the log line with which a kernel gives up, because its host lacks something.
  package static let shortagePrefix: String = "the real machine has run out of "
  /// The line that asks a kernel for its program's waiting tasks.
  package static let tasksRequest: String = #"{"tasks":true}"#
  /// The timer that every adapter of programs declares.
  package static let timerName: String = "wake"
  /// Here a program sees its own executable, so that a run does not depend on the place of that.
  package static let programFolder: String = "/program"
  /// The simulated machine has its own.
  private static let reservedFolders: [String] = ["/proc", "/sys", "/dev", "/node"]

  /// What the program of `--node` has beyond a binary, apart from its channel to the engine.
  package struct Node: Sendable {
    /// Those of its command. They come before those of a role.
    package let arguments: [String]
    /// Whether it pauses its own tasks, in place of the kernel's threads.
    package let takesPauses: Bool
  }

  /// The absolute path, whose last name the program may depend on.
  package let path: String
  /// The same after all links.
  package let target: String
  /// The folders of `--real`.
  package let realFolders: [String]
  package private(set) var node: Node?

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
    realFolders = Array(words[3...].prefix { $0.hasPrefix("/") })
    let rest: ArraySlice<String> = words.dropFirst(3 + realFolders.count)
    node = rest.first.map { Node(arguments: Array(rest.dropFirst()), takesPauses: $0 == "true") }
  }

  /// The program of a first process whose hello asks for the kernel.
  ///
  /// It may see the folders of the libraries that it has loaded, such as those of a toolchain.
  init(runningIn process: pid_t, takesPauses: Bool, realFolders: [String]) throws(FileError) {
    func parts(of file: String, _ separator: UInt8) throws(FileError) -> [String] {
      try FileSystem.content(of: "/proc/\(process)/\(file)", isStream: true)
        .split(separator: separator, omittingEmptySubsequences: false).dropLast()
        .map { String(decoding: $0, as: UTF8.self) }
    }
    let libraries: [String] = try parts(of: "maps", 0x0A).compactMap {
      $0.firstMatch(of: /\s(\/.*)\/[^\/]+\.so[.\d]*$/).map { String($0.1) }
    }
    let folders: [String] = Set(libraries).sorted().flatMap {
      (try? Self.paths(ofReal: $0)) ?? []
    }
    let link: String = "/proc/\(process)/exe"
    try self.init(FileSystem.realPath(of: link) ?? link, realFolders: realFolders + folders)
    node = Node(arguments: Array(try parts(of: "cmdline", 0).dropFirst()), takesPauses: takesPauses)
  }

  fileprivate var kernelArguments: [String] {
    [Self.kernelWord, path, target] + realFolders
      + (node.map { ["\($0.takesPauses)"] + $0.arguments } ?? [])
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
    self.init(
      words: [try Subprocess.ownExecutable()] + binary.kernelArguments,
      timeoutMilliseconds: timeoutMilliseconds)
    self.binary = binary
  }

  /// The command of a node whose first process has this hello; nil unless that asks for the kernel.
  func kernel(for first: LineProcess, _ hello: JSON?) throws(ChildFailure) -> NodeCommand? {
    guard hello?["program"]?.stringValue == Hello.kernelProgram else { return nil }
    let takesPauses: Bool = hello?["implements"]?.parts.contains { $0.isString("tasks") } == true
    do throws(FileError) {
      let binary = try LinuxBinary(
        runningIn: first.child, takesPauses: takesPauses, realFolders: realFolders)
      return try NodeCommand(binary, timeoutMilliseconds: timeoutMilliseconds)
    } catch {
      let reason: String = "your program cannot run on the kernel: '\(error.path)': \(error.reason)"
      throw first.terminate(after: ChildFailure(.invalid, reason))
    }
  }

  /// The roles that have a binary.
  var binaryRoles: [String] { roles.filter { $0.command.binary != nil }.map(\.name) }
}
