import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// A wrong guess about a failure's identity may fail a build, and must never pass one.
@Suite("Saved and known bugs")
struct KnownBugTests {
  private typealias Bug = PlantedPairs.Bug
  private typealias Project = PlantedPairs.Project
  private let hunt = Project.hunt + " --bugs @/bugs"

  @Test("A known bug never hides one with another symptom", .needsFullScale)
  func otherSymptom() throws {
    var random = RandomStream(seed: 1, name: "pairs", index: 0)
    func draw(in pair: UInt8) -> Bug {
      let effects: [Bug.Effect] = [.wrong, .stall, .panic]
      let triggers: [Bug.Trigger] = [.always, .secondRequest, .restart]
      return Bug(pair, effects[Int(random.randomBelow(3))], triggers[Int(random.randomBelow(3))])
    }
    var (failing, passing) = (0, 0)
    for _ in 0..<60 {
      let (known, other) = (draw(in: 0), draw(in: 1))
      var project = try Project()
      project.bugs = [other]
      if project.answer(Project.hunt + " --fail-fast 1 --json").exit == .met { continue }
      project.bugs = [known]
      let files = try project.expect(of: Project.hunt).texts(at: "violations.*.original")
      if files.isEmpty { continue }
      for (number, file) in files.enumerated() {
        try project.keep(file, as: "known\(number)", isKnown: true)
      }
      failing += 1
      if project.answer(hunt + " --json").exit == .met { passing += 1 }
      project.bugs = [known, other]
      try project.expect(.unmet, .inconclusive, of: hunt + " --fail-fast 1")
    }
    // The known bugs alone must be able to pass, or a hunt that always fails would do.
    #expect(failing >= 3 && 2 * passing >= failing)
  }

  @Test("A saved failure fails on any violation but a known bug of its folder")
  func anyViolation() throws {
    var project = try Project()
    let run = "run @/bugs/fixed.yaml"
    func violated(by bugs: [Bug]) throws -> [String] {
      project.bugs = bugs
      return try project.expect(.unmet, of: run).values(at: "cases.0.properties.*")
        .filter { $0.texts(at: "verdict") == ["violated"] }.flatMap { $0.texts(at: "name") }
    }
    try project.save(Bug(0, .wrong), as: "fixed", isKnown: false)
    project.bugs = []
    try project.expect(.met, of: "run @/bugs")
    #expect(try violated(by: [Bug(1, .panic)]) == ["NoPanic"])
    #expect(try violated(by: [Bug(1, .wrong)]) == ["Right1"])
    try project.expect(.inconclusive, of: run + " --set expect.Right1=violated")
    try project.save(Bug(1, .panic), as: "known", isKnown: true)
    try project.expect(.met, of: run)
    #expect(try violated(by: [Bug(0, .wrong), Bug(1, .panic)]).contains("Right0"))
    #expect(try violated(by: [Bug(0, .panic), Bug(1, .panic)]) == ["NoPanic"])
  }

  @Test("The order of named files changes no verdict, however 'known' is spelt")
  func orderOfFiles() throws {
    var project = try Project(replicas: 2)
    let text = try project.save(Bug(0, .wrong), as: "fixed", isKnown: false)
    for spelling in TestScale.sample(["known: \"true\"", "known : true"], quick: 1) {
      let known = text.replacing("known: false", with: spelling)
        .replacing("\nname: ", with: "\nname: known-")
      _ = try project.folder.file("bugs/known.yaml", known)
      try project.expect(.met, of: "run @/bugs/known.yaml @/bugs/fixed.yaml")
      try project.expect(.met, of: "run @/bugs/fixed.yaml @/bugs/known.yaml")
    }
  }

  @Test("A known file that shows no bug excuses none")
  func fixedKnownBug() throws {
    var project = try Project(replicas: 2)
    try project.save(Bug(0, .wrong), as: "known", isKnown: true)
    try project.expect(.met, of: hunt)
    project.bugs = [Bug(0, .wrong, .secondRequest)]
    try project.expect(.unmet, of: hunt + " --fail-fast 1")
  }

  @Test("A known file does not excuse a bug with fewer needs")
  func fewerNeeds() throws {
    var project = try Project(replicas: 2)
    try project.save(Bug(0, .wrong, .restart), as: "known", isKnown: true)
    try project.expect(.met, of: "run @/bugs")
    project.bugs = [Bug(0, .wrong)]
    try project.expect(.unmet, of: "run @/bugs")
    // In some seeds a race vanishes without the restart, but not in all.
    project.bugs = [Bug(0, .wrong, .race)]
    try project.expect(.unmet, of: "run @/bugs --set bug.furtherSeeds=60")
  }

  @Test("A saved failure whose property is vacuous is inconclusive")
  func vacuous() throws {
    var project = try Project(replicas: 2)
    try project.save(Bug(0, .stall), as: "fixed", isKnown: false)
    project.bugs = []
    try project.expect(.met, of: "run @/bugs")
    project.bugs = [Bug(0, .unasked)]
    for line in ["run @/bugs", hunt + " --strategy seeds"] {
      let gaps = try project.expect(.inconclusive, of: line).values(at: "notChecked.*")
      let own = gaps.filter { $0.text.contains("bugs/fixed.yaml") }
      #expect(own.flatMap { $0.texts(at: "subject") } == ["Answered0"], "\(line)")
    }
  }

  @Test("Only a new or returning bug fails a hunt")
  func statuses() throws {
    var project = try Project(replicas: 2)
    let (restart, duplicate) = (Bug(0, .wrong, .restart), Bug(0, .wrong, .duplicate))
    try project.save(restart, as: "restart", isKnown: true)
    try project.save(duplicate, as: "duplicate", isKnown: false)
    func statuses(_ exit: ExitCode, _ options: String = "") throws -> [String] {
      let report = try project.expect(exit, of: hunt + options)
      let found: [String] = report.values(at: "violations.*").map {
        ($0.texts(at: "needs.*") + $0.texts(at: "status")).joined(separator: ": ")
      }
      return found.sorted() + report.texts(at: "noLongerFound.*").map(Path.name)
    }
    project.bugs = [restart, duplicate]
    #expect(try statuses(.unmet) == ["a duplicate: back again", "a restart: known"])
    project.bugs = [restart]
    #expect(try statuses(.met) == ["a restart: known", "duplicate.yaml"])
    try project.expect(.met, of: "run @/bugs")
    project.bugs = [restart, duplicate]
    try FileSystem.remove(project.path("bugs/duplicate.yaml"))
    let night = try statuses(.unmet, " --fail-fast 1 --out @/night")
    #expect(night == ["a duplicate: new", "a restart: known"])
    let junit = project.answer("report @/night --format junit")
    let counts: [Int] = ["<testcase", "<failure", "<skipped"].map {
      junit.output.ranges(of: $0).count
    }
    #expect(junit.exit == .unmet && counts == [3, 1, 1])
  }

  @Test("A damaged file is an error, and stays")
  func damaged() throws {
    var project = try Project(replicas: 2)
    let whole = try project.save(Bug(0, .wrong), as: "a", isKnown: false)
    try FileSystem.remove(project.path("bugs/a.yaml"))
    let file = project.path("bugs/a.yml")
    func expectRefusal(_ line: String) throws {
      let report = try project.expect(.badInput, of: line)
      #expect(Set(report.texts(at: "findings.*.file")) == [file], "\(report.text)")
    }
    let cut: [String] = try ["\nbug:", "known: false"].map {
      String(whole[..<(try #require(whole.firstRange(of: $0))).lowerBound])
    }
    for text in cut + ["<<<<<<< HEAD\n", ""] {
      try AtomicFile.write(text, to: file)
      try expectRefusal(hunt)
      try expectRefusal("run @/bugs")
      #expect(try fileText(file) == text)
    }
    // A shrunk run beside its original is not run, but it is read.
    _ = try project.folder.file("bugs/a.original.yaml", whole)
    try expectRefusal("run @/bugs")
  }

  @Test("The further seeds of a saved failure agree with a plain sweep")
  func furtherSeeds() throws {
    var project = try Project(replicas: 2)
    try project.save(Bug(0, .wrong, .race), as: "race", isKnown: false)
    let run = "run @/bugs/race.yaml --out @/runs"
    let sweep = try project.expect(.unmet, of: run + " --seeds 1..20 --each")
    let verdicts: [String] = sweep.texts(at: "cases.0.each.*.met")
    let own = try #require(verdicts.firstIndex(of: "true"))
    let first = try #require(verdicts[own...].firstIndex(of: "false"))
    let further = " --set bug.furtherSeeds=20 --set seeds=\(own + 1)"
    let report = try project.expect(.unmet, of: run + further)
    #expect(report.texts(at: "seeds.from") == ["\(first + 1)"])
    #expect(report.texts(at: "seeds.further") == ["\(first - own)"])
    // The hunt's own folder has the shrunk run too, which a fix must not make fail.
    project.bugs = []
    let fixed = try project.expect(.met, of: "run @/results/s/hunt --set bug.furtherSeeds=7")
    #expect(fixed.texts(at: "seeds.further") == ["7"])
  }

  @Test("A hunt saves at most twenty bugs")
  func manyBugs() throws {
    var project = try Project(replicas: 2)
    project.bugs = [Bug(0, .movingPanic)]
    let report = try project.expect(
      .unmet, of: "hunt @/s.yaml --runs 25 --strategy seeds --budget 1")
    #expect(report.values(at: "violations.*").count == 20)
    #expect(report.texts(at: "unsavedFailures") == ["5"])
    let names = try FileSystem.entryNames(in: project.path("results/s/hunt"))
    #expect(names.count { $0.hasSuffix(".original.yaml") } == 20)
  }
}
