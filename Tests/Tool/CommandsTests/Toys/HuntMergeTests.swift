import NocturneKit
import NocturneResults
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("The shards of a hunt")
struct HuntMergeTests {
  @Test("A merge adds up the shards, and shrinks each bug once")
  func merge() throws {
    var project = try PlantedPairs.Project(replicas: 2)
    project.bugs = [.init(0, .wrong, .restart), .init(0, .wrong, .duplicate)]
    func failingRuns(_ report: JSON) -> UInt64 {
      report.values(at: "violations.*.runs").compactMap(\.number).reduce(0, +)
    }
    let runs = TestScale.count(180, quick: 40)
    let hunt = "hunt @/s.yaml --runs \(runs) --budget 9 --shard "
    let shards = try ["1/2", "2/2"].map { try project.expect(.met, .unmet, of: hunt + $0) }
    let unmerged = project.answer("report @/results --format junit")
    #expect(unmerged.exit == .unmet && unmerged.output.contains("<failure"))
    // A second copy of a shard counts once.
    try project.expect(.met, .unmet, of: hunt + "1/2 --out @/copy")
    let merged = try project.expect(.unmet, of: "merge @/results @/copy --out @/all")
    #expect(merged.texts(at: "runs") == ["\(runs)"])
    #expect(failingRuns(merged) == failingRuns(shards[0]) + failingRuns(shards[1]))
    #expect(merged.texts(at: "violations.*.needs.*").sorted() == ["a duplicate", "a restart"])
    let files = try FileSystem.entryNames(in: project.path("all/s/hunt"))
    #expect(files.count { $0.hasSuffix(".yaml") } == 4, "each bug has an original and a shrunk run")
    let table = project.answer("report @/all --format markdown")
    #expect(table.exit == .unmet && table.output.contains("| a restart |"))
    // A shard that other code has made cannot be merged.
    var foreign = try #require(StoredResult.loadAll(below: project.path("copy")).first?.hunt)
    foreign.record.code = "other code"
    try foreign.write(below: project.path("copy"))
    let refusal = try project.expect(.badInput, of: "merge @/results @/copy")
    #expect(refusal.texts(at: "findings.*.code") == ["unreadable-record"])
  }

  @Test("A missing shard is no pass")
  func missingShard() throws {
    let project = try PlantedPairs.Project(replicas: 2)
    let hunt = "hunt @/s.yaml --strategy seeds --set requireCoverage=false --runs 9 --shard "
    try project.expect(.met, of: hunt + "2/3")
    let merged = try project.expect(.inconclusive, of: "merge @/results")
    #expect(merged.texts(at: "notChecked.*.subject") == ["missing shards"])
    #expect(merged.texts(at: "notChecked.*.reason").map { $0.filter(\.isNumber) } == ["133"])
    let junit = project.answer("report @/results --format junit")
    #expect(junit.exit == .inconclusive && junit.output.contains("<failure"))
    for shard in ["1/3", "3/3"] { try project.expect(.met, of: hunt + shard) }
    try project.expect(.met, of: "merge @/results")
  }
}
