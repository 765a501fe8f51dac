import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import NocturneTestScale
import Testing

@testable import NocturneFiles

private enum Bare: System {
  typealias Message = NoTimerOrRecord
  typealias Fact = NoTimerOrRecord
}

/// One life of a process, with the log of all its lives.
private struct Life: ~Copyable {
  var context: Context<Bare>
  var volume: Volume
  var log: [FileChange]

  init(
    after log: [FileChange] = [], on rules: FileSystemRules = .ext4,
    _ choices: ChoiceSource = .randomPerNode(seed: 0, nodes: 1)
  ) {
    let crashKinds = CrashKinds(hasProcessCrashes: false, hasPowerLoss: true)
    volume = Volume(store: StoreID(0), crashKinds: crashKinds, rules)
    let cryptographer = CryptoProvider(mode: .ideal, seed: 0)
    context = Context(cryptographer: cryptographer, costs: CostModel(), choices: choices)
    context.beginExploring()
    volume.mount(log, &context)
    self.log = log + volume.takeChanges()
  }

  @discardableResult
  mutating func perform(_ calls: FileCall...) -> FileResult? {
    defer { log += volume.takeChanges() }
    var result: FileResult?
    for call in calls { result = try? volume.perform(call, &context) }
    return result
  }

  mutating func data() -> [UInt8]? {
    let result = perform(.open("data", [.read]), .read(3, count: .max))
    return if case .bytes(let bytes) = result { bytes } else { nil }
  }
}

/// The contents of the file `data` that a search finds after a power loss.
private func search(_ log: [FileChange], on rules: FileSystemRules = .ext4) -> (
  found: Set<[UInt8]?>, count: Int, isCut: Bool
) {
  var found = Set<[UInt8]?>()
  var count = 0
  var isCut = false
  var open = [[Int]()]
  while let answers = open.popLast() {
    var life = Life(after: log, on: rules, .scripted(answers: answers, alternatives: []))
    if let options = life.context.alternatives.dropFirst(answers.count).first {
      open += (0..<options).map { answers + [$0] }
    } else {
      found.insert(life.data())
      count += 1
      if !life.context.sampledSubjects.isEmpty { isCut = true }
    }
  }
  return (found, count, isCut)
}

/// The oracle. It keeps each version of a file of two sectors whole, and mixes them.
private func mixtures(of versions: [(bytes: [UInt8], isWrite: Bool)]) -> Set<[UInt8]?> {
  let lengths = versions.map(\.bytes.count)
  var found = Set<[UInt8]?>()
  for moment in versions.indices {
    let end = (moment + 1..<lengths.count).first { lengths[$0] < lengths[$0 - 1] } ?? lengths.count
    let padded = (0..<end).map {
      versions[$0].bytes.prefix(lengths[$0..<end].min() ?? 0) + [UInt8](repeating: 0, count: 1_024)
    }
    for length in lengths[versions[moment].isWrite ? moment - 1 : moment]...lengths[moment] {
      for first in padded {
        for second in padded { found.insert(Array((first[..<512] + second[512...])[..<length])) }
      }
    }
  }
  return found
}

@Suite("What a power loss leaves of the files")
struct PowerLossTests {
  private let create = FileCall.open("data", [.write, .create])

  @Test(
    "Searches and runs agree with a model that keeps every version",
    arguments: 0..<TestScale.count(60, quick: 15))
  func oracle(seed: Int) {
    var random = RandomStream(seed: UInt64(seed), name: "files", index: 0)
    var life = Life()
    var bytes = [UInt8](repeating: 9, count: 511)
    life.perform(create, .write(3, bytes), .sync(3))
    var versions = [(bytes: bytes, isWrite: false)]
    for value in 1...UInt8(4) {
      let offset = 509 + Int(random.randomBelow(5))
      let kind = Int(random.randomBelow(6))
      let padded = bytes + [UInt8](repeating: 0, count: 8)
      if kind == 0 {
        life.perform(.sync(3))
        versions = []
      } else if kind > 3 {
        life.perform(.truncate(3, length: offset))
        bytes = Array(padded[..<offset])
      } else {
        let data = [UInt8](repeating: value, count: kind)
        life.perform(.write(3, data, at: offset))
        bytes = padded[..<offset] + data + bytes.dropFirst(offset + kind)
      }
      versions.append((bytes, (1...3).contains(kind)))
    }
    let expected = mixtures(of: versions)
    let result = search(life.log)
    #expect(result.found == expected && !result.isCut)
    for draw in 0..<UInt64(10) {
      var next = Life(after: life.log, .randomPerNode(seed: draw, nodes: 1))
      let data = next.data()
      let again = search(next.log).found
      #expect(expected.contains(data) && again == [data])
    }
  }

  @Test(
    "A replaced file needs a sync of its folder, and under POSIX also one of its own",
    arguments: FileSystemRules.allCases)
  func replacement(rules: FileSystemRules) {
    func outcomes(syncsFile: Bool, then path: String) -> Set<[UInt8]?> {
      var life = Life()
      life.perform(.open("other", [.create]), .close(3), create, .write(3, [1]), .sync(3))
      life.perform(.open(".", [.read]), .sync(4), .close(4))
      life.perform(.open("new", [.write, .create]), .write(4, [2]))
      if syncsFile { life.perform(.sync(4)) }
      life.perform(.rename("new", to: "data"), .open(path, [.read]), .sync(5))
      return search(life.log, on: rules).found
    }
    #expect(outcomes(syncsFile: true, then: ".") == [[2]])
    #expect(outcomes(syncsFile: true, then: "other") == [[1], [2]])
    #expect(outcomes(syncsFile: true, then: "/tmp") == [[1], [2]])
    #expect(outcomes(syncsFile: false, then: ".") == (rules == .ext4 ? [[2]] : [[], [0], [2]]))
  }

  @Test("A replacing rename does not save data in space that the file had before")
  func preallocated() {
    var life = Life()
    life.perform(create, .write(3, [1]), .sync(3), .open("new", [.write, .create]))
    life.perform(.allocate(4, 0..<9), .write(4, [2]), .rename("new", to: "data"))
    life.perform(.open(".", [.read]), .sync(5))
    #expect(search(life.log).found == [[], [0], [2]])
  }

  @Test("Under POSIX, moved folders keep their files", arguments: 0..<UInt64(20))
  func movedFolders(seed: UInt64) {
    var life = Life()
    life.perform(.makeFolder("a"), .makeFolder("a/b"), .open("a/b/f", [.create]))
    for folder in [".", "a", "a/b"] { life.perform(.open(folder, [.read]), .sync(4), .close(4)) }
    life.perform(.rename("a/b", to: "b"), .rename("a", to: "b/a"))
    var next = Life(after: life.log, on: .posix, .randomPerNode(seed: seed, nodes: 1))
    let statuses = [next.perform(.status("a/b/f")), next.perform(.status("b/f"))]
    #expect(statuses.count { $0 != nil } == 1)
  }

  @Test("A rename to a new name does not save the file's data")
  func newName() {
    var life = Life()
    life.perform(.open("new", [.write, .create]), .write(3, [2]), .rename("new", to: "data"))
    life.perform(.open(".", [.read]), .sync(4))
    #expect(search(life.log).found == [[], [0], [2]])
  }

  @Test("Under POSIX, a sync of a new file does not save its name")
  func unsyncedFolder() throws {
    var life = Life()
    life.perform(create, .write(3, [1]))
    try life.volume.setPermissions(at: "data", to: 0o644, &life.context)
    life.perform(.sync(3))
    #expect(search(life.log).found == [[1]])
    #expect(search(life.log, on: .posix).found == [[1], nil])
  }

  @Test("The space of a file follows what a power loss keeps of it", arguments: 0..<UInt64(10))
  func space(seed: UInt64) {
    var life = Life()
    life.perform(create, .write(3, [UInt8](repeating: 1, count: 5_000)), .sync(3))
    let taken = life.perform(.space)
    life.perform(.truncate(3, length: 0))
    var next = Life(after: life.log, .randomPerNode(seed: seed, nodes: 1))
    let (space, data) = (next.perform(.space), next.data())
    #expect((space == taken) == (data?.count == 5_000))
  }

  @Test("A write with the flag 'sync' saves only its own bytes")
  func synchronousWrite() {
    var life = Life()
    life.perform(create, .truncate(3, length: 513), .sync(3), .write(3, [1], at: 512))
    life.perform(.open("data", [.write, .sync]), .write(4, [2]))
    let found = search(life.log).found.map { [$0?.first, $0?.last] }
    #expect(Set(found) == [[2, 0], [2, 1]])
  }

  @Test("After a failed sync, only a new write makes the data durable")
  func failedSync() {
    var life = Life()
    life.perform(create, .write(3, [1]))
    life.context.drawOutcomes { _, _, access in access == .write ? .failed : .stored }
    let failed = life.perform(.sync(3))
    life.context.drawOutcomes { _, _, _ in .stored }
    life.perform(.sync(3))
    let retried = search(life.log).found
    life.perform(.write(3, [1], at: 0), .sync(3))
    let rewritten = search(life.log).found
    #expect(failed == nil && retried == [[0], [1]] && rewritten == [[1]])
  }

  @Test("A failed sync reaches each descriptor that was open, once")
  func failedSyncOfAnother() {
    var life = Life()
    life.perform(create, .open("data", [.read]), .write(3, [1]))
    life.context.drawOutcomes { _, _, access in access == .write ? .failed : .stored }
    life.perform(.sync(3))
    life.context.drawOutcomes { _, _, _ in .stored }
    life.perform(.open("data", [.read]))
    let results = [3, 4, 4, 5].map { life.perform(.sync($0)) }
    #expect(results == [.done, nil, .done, .done])
  }

  @Test(
    "A sync of a part saves only its sectors, and a failed one spoils no other", arguments: 0..<20)
  func partialSync(seed: Int) {
    var random = RandomStream(seed: UInt64(seed), name: "parts", index: 0)
    var life = Life()
    life.perform(create, .truncate(3, length: 1_536), .sync(3))
    life.perform(.write(3, [UInt8](repeating: 1, count: 1_536)))
    // For each sector: nil while it is dirty, and then whether it is durable.
    var isDurable: [Bool?] = [nil, nil, nil]
    for _ in 0..<2 {
      let first = Int(random.randomBelow(3))
      let part = first..<first + 1 + Int(random.randomBelow(2))
      let fails = random.randomBelow(3) == 0
      life.context.drawOutcomes { _, _, access in fails && access == .write ? .failed : .stored }
      life.perform(.syncPart(3, part.lowerBound * 512..<part.upperBound * 512))
      for sector in part where sector < 3 { isDurable[sector] = isDurable[sector] ?? !fails }
    }
    let found = search(life.log).found
    #expect(
      (0..<3).map { sector in found.allSatisfy { $0?[sector * 512] == 1 } }
        == isDurable.map { $0 == true })
  }

  @Test("A search of many changes has few outcomes, has a hole among them, and says that it cuts")
  func limit() {
    var life = Life()
    life.perform(create, .truncate(3, length: 2_560), .sync(3))
    life.perform(.write(3, [UInt8](repeating: 1, count: 2_560)))
    let result = search(life.log)
    #expect(result.isCut && result.count < 32)
    #expect(result.found.contains((0..<2_560).map { $0 / 512 == 1 ? 0 : 1 }))
  }

  @Test("No damaged record makes a restart trap")
  func bitRot() {
    var life = Life()
    life.perform(create, .write(3, [1, 2]), .truncate(3, length: 1), .sync(3), .write(3, [3]))
    let log = Life(after: life.log).log
    for (index, change) in log.enumerated() {
      for position in change.canonicalBytes.indices {
        var bytes = change.canonicalBytes
        var damaged = log
        bytes[position] ^= 0x80
        damaged[index] = (try? FileChange(canonicalBytes: bytes)) ?? change
        _ = Life(after: damaged)
      }
    }
  }
}
