import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Folders and processors that are shared with others")
struct SharedMachineTests {
  /// This process, with a change. No system gives out the greatest ID.
  private func identity(_ change: (inout ProcessIdentity) -> Void = { $0.process = .max }) -> String
  {
    var identity = ProcessIdentity.current
    change(&identity)
    return identity.text
  }

  @Test("An unfinished folder is removed only if its writer has surely ended")
  func abandoned() throws {
    let folder = try TemporaryFolder()
    let elsewhere = identity {
      $0.machine += 1
      $0.process = .max
    }
    let kept = [elsewhere + "-1", identity { _ in } + "-1", identity() + "-1-former", "1", "notes"]
      .map { ".nocturne.writing-" + $0 }
    let removed = [identity(), identity { $0.container += 1 }].map { ".nocturne.writing-\($0)-1" }
    for name in kept + removed { try FileSystem.makeFolders(Path.join(folder.path, name)) }
    _ = try folder.file("file", "x")
    #expect(try FileSystem.entryNames(in: folder.path) == (kept + ["file"]).sorted())
  }

  @Test("The lock protects the unfinished folder of another container")
  func locked() throws {
    let folder = try TemporaryFolder()
    let name = ".nocturne.writing-\(identity { $0.container += 1 })-1"
    let lock = try #require(try FolderLock.acquire(folder.path, marker: name))
    _ = try folder.file("file", "x")
    #expect(try FileSystem.entryNames(in: folder.path) == [name, "file"])
    lock.unlock()
    _ = try folder.file("file", "y")
    #expect(try FileSystem.entryNames(in: folder.path) == ["file"])
  }

  @Test("Without locks, one process at a time claims a folder")
  func claims() throws {
    let folder = try TemporaryFolder()
    _ = try folder.file(".nocturne.claim-" + identity(), "")
    let claim = try #require(try FolderLock.claim(folder.path))
    #expect(try FolderLock.claim(folder.path) == nil)
    claim.unlock()
    #expect(try FileSystem.entryNames(in: folder.path).isEmpty)
    let running = try folder.file(".nocturne.claim-" + identity { $0.process = 1 }, "")
    #expect(try FolderLock.claim(folder.path) == nil)
    try FileSystem.remove(running)
    let foreign = try folder.file(".nocturne.claim-" + identity { $0.machine += 1 }, "")
    let error = #expect(throws: FileError.self) { try FolderLock.claim(folder.path) }
    #expect(error?.reason.contains("remove '\(foreign)'") == true)
    #expect(try FileSystem.entryNames(in: folder.path) == [Path.name(of: foreign)])
  }

  @Test("The CPU quota is the smallest of a group and the groups above it")
  func quota() {
    var files = [
      "/proc/self/cgroup": "0::/pod/job\n", "/g/pod/job/cpu.max": "max 100000\n",
      "/proc/self/mountinfo": "30 25 0:26 / /g rw shared:4 - cgroup2 cgroup2 rw\n",
    ]
    #expect(CPUQuota.read { files[$0] } == nil)
    files["/g/pod/cpu.max"] = "250000 100000\n"
    #expect(CPUQuota.read { files[$0] } == 3)
    files["/g/pod/job/cpu.max"] = "5000 100000\n"
    #expect(CPUQuota.read { files[$0] } == 1)
  }

  @Test("A container of version 1 mounts only its own group")
  func firstVersion() {
    var files = [
      "/proc/self/cgroup": "5:cpuset:/other\n4:cpu,cpuacct:/docker/c\n0::/\n",
      "/proc/self/mountinfo": "31 25 0:27 /docker/c /g/cpu ro - cgroup cgroup rw,cpu,cpuacct\n",
      "/g/cpu/cpu.cfs_quota_us": "-1\n", "/g/cpu/cpu.cfs_period_us": "100000\n",
    ]
    #expect(CPUQuota.read { files[$0] } == nil)
    files["/g/cpu/cpu.cfs_quota_us"] = "200000\n"
    #expect(CPUQuota.read { files[$0] } == 2)
  }
}
