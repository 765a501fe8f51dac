import ModelChecking
import PaperModels
import Testing

/// The small models and the modules of `specs/` name each other, and nothing is left out on either side.
@Suite("Twins of the modules")
struct CrossReferenceTests {
  @Test("Properties and steps have the names that the module defines", arguments: Twin.all)
  func names(twin: Twin) throws {
    let files = try SpecFiles.configurations(of: twin.module)
    #expect((twin.quick + twin.slow).sorted() == files)
    var used: Set<Substring> = []
    for configuration in try files.map(SpecConfiguration.init) {
      let model = try twin.model(configuration)
      let names = try model.properties.map { try #require($0.tla, "\($0.name)") }
      #expect(Set(names).count == names.count)
      // TLC checks no formula that it refuses.
      for name in configuration.said where configuration.answer.verdict != "refused" {
        #expect(names.contains("\(twin.module)!\(name)"))
      }
      for name in names { #expect(name.hasPrefix(twin.module + "!")) }
      used.formUnion(names.map { $0.dropFirst(twin.module.count + 1) })
      used.formUnion(model.actions.map { $0.prefix { $0 != " " && $0 != "(" } })
    }
    #expect(!used.isEmpty)
    for name in used { #expect(try SpecFiles.defines(String(name), in: twin.module), "\(name)") }
  }

  /// A comparison that stays silent here would be silent of everything.
  @Test("Another model does not agree")
  func doubted() throws {
    let holds = try SpecConfiguration("MCProjection_repaired.cfg")
    let published = Projection(slots: 4, unknown: [2], crashes: 2, errors: 1, isRepaired: false)
    let calmer = Projection(slots: 4, unknown: [2], crashes: 1, errors: 1, isRepaired: true)
    #expect(try answer(of: calmer, to: holds).verdict == "holds")
    #expect(try answer(of: calmer, to: holds) != holds.answer)
    let violated = try SpecConfiguration("MCProjection_published_RYFW.cfg")
    #expect(try answer(of: calmer, to: violated).verdict == "holds")
    let found = try answer(of: published, to: violated)
    #expect(found == violated.answer && found.traceStates == 3)
    let catchUp = try SpecConfiguration("MCProjection_published_CatchUp.cfg")
    #expect(try answer(of: calmer, to: catchUp) != catchUp.answer)
  }
}
