import NocturneCatalog
import NocturneDeterminism
import NocturneModelChecking
import NocturneOutcomes
import NocturneRegistration
import NocturneScenarios
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("Models of the catalog")
struct ModelListTests {
  private static func request(
    _ entry: ModelEntry, _ variant: ModelVariant, _ bounds: [Int]
  ) -> ModelCheckRequest {
    ModelCheckRequest(
      variant: variant.name, bounds: bounds, properties: entry.properties.map(\.name),
      walks: RandomWalks(seed: .standard, walks: 200, steps: 60))
  }

  @Test(
    "Each variant violates exactly the properties that it declares",
    arguments: TestScale.sample(Models.all.names, quick: 3)
  )
  func expectations(name: String) throws {
    let entry = try #require(Models.all.first { $0.name == name })
    for variant in entry.variants {
      let request = Self.request(entry, variant, entry.bounds.map(\.range.lowerBound))
      let record = try entry.run(request)
      #expect(record.isComplete && record.limit == nil)
      let violated = record.properties.filter { $0.verdict == .violated }
      #expect(violated.map(\.name).sorted() == variant.violates.sorted(), "\(variant.name)")
      let shown = entry.properties.filter { $0.kind != .sometimes }.map(\.name)
      #expect(
        violated.allSatisfy { ($0.example != nil) == shown.contains($0.name) }, "\(variant.name)")
      #expect(
        record.properties.count { $0.verdict == .holds } + violated.count == record.properties.count
      )
    }
  }

  @Test("Each property is violated by some variant, or is a reachability check")
  func mutationCoverage() {
    for entry in Models.all {
      let broken = entry.variants.flatMap(\.violates)
      for property in entry.properties where property.kind != .sometimes {
        let canStick = broken.contains("NoDeadlock") || property.name != "NoDeadlock"
        #expect(broken.contains(property.name) || !canStick, "\(entry.name): \(property.name)")
      }
    }
  }

  @Test("Names are unique, and variants refer to known properties")
  func names() {
    #expect(Set(Models.all.map(\.name)).count == Models.all.count)
    for entry in Models.all {
      #expect(Set(entry.variants.map(\.name)).count == entry.variants.count)
      let known = entry.properties.map(\.name)
      #expect(Set(known).count == known.count)
      for variant in entry.variants {
        #expect(variant.violates.allSatisfy(known.contains), "\(entry.name) \(variant.name)")
      }
      #expect(entry.bounds.allSatisfy { $0.range.contains($0.defaultValue) })
    }
  }

  @Test(
    "Random walks never contradict the exhaustive search",
    arguments: ["peterson", "alternating-bit"])
  func searches(name: String) throws {
    let entry = try #require(Models.all.first { $0.name == name })
    for variant in entry.variants {
      var request = Self.request(entry, variant, entry.bounds.map(\.range.lowerBound))
      let broad = try entry.run(request)
      request.search = .random
      let walked = try entry.run(request)
      #expect(!walked.isComplete)
      for (mine, theirs) in zip(broad.properties, walked.properties) {
        #expect(theirs.verdict == .inconclusive || theirs.verdict == mine.verdict)
      }
    }
  }

  @Test("A starvation counterexample lists its steps, its loop and why it is fair")
  func lasso() throws {
    let entry = try #require(Models.all.first { $0.name == "philosophers" })
    var request = Self.request(entry, entry.variants[0], [3])
    request.properties = ["EverybodyEats"]
    let record = try entry.run(request)
    let example = try #require(record.properties[0].example)
    #expect(record.properties.count == 1 && record.workers == 1)
    #expect(
      example.stem == 1
        && example.steps.map(\.action) == ["first 0", "first 1", "second 1", "release 1"])
    #expect(
      example.steps[3].changes
        == [.init("philosopher 1", "thinks"), .init("forks taken", "{0}")])
    // Steps of the loop count from 0.
    #expect(
      example.fairness.map(\.reason) == [.disabled(step: 1), .taken(step: 0), .neverEnabled])
  }
}
