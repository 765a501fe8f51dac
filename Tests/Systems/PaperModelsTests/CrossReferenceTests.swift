import ModelChecking
import PaperModels
import Testing

@Suite("Cross-references between the TLA+ modules and their Swift ports")
struct CrossReferenceTests {
  @Test("Properties and steps have the names that the module defines", arguments: SpecPort.all)
  func names(port: SpecPort) throws {
    let files = try SpecFiles.configurations(of: port.module)
    #expect((port.quick + port.slow).sorted() == files)
    var used: Set<Substring> = []
    for configuration in try files.map(SpecConfiguration.init) {
      let model = try port.model(configuration)
      let names = try model.properties.map { try #require($0.tla, "\($0.name)") }
      #expect(Set(names).count == names.count)
      // A formula that TLC rejects has no port.
      for name in configuration.checkedProperties where configuration.answer.verdict != "refused" {
        #expect(names.contains("\(port.module)!\(name)"))
      }
      for name in names { #expect(name.hasPrefix(port.module + "!")) }
      used.formUnion(names.map { $0.dropFirst(port.module.count + 1) })
      used.formUnion(model.actions.map { $0.prefix { $0 != " " && $0 != "(" } })
    }
    #expect(!used.isEmpty)
    for name in used { #expect(try SpecFiles.defines(String(name), in: port.module), "\(name)") }
  }

  /// Guards against a comparison that can never fail.
  @Test("The comparison with TLC detects a different model")
  func detectsDifferentModel() throws {
    let holds = try SpecConfiguration("MCProjection_repaired.cfg")
    let published = ReadModelProjector(
      slots: 4, unknown: [2], crashes: 2, errors: 1, isRepaired: false)
    let fewerCrashes = ReadModelProjector(
      slots: 4, unknown: [2], crashes: 1, errors: 1, isRepaired: true)
    #expect(try answer(of: fewerCrashes, to: holds).verdict == "holds")
    #expect(try answer(of: fewerCrashes, to: holds) != holds.answer)
    let violated = try SpecConfiguration("MCProjection_published_RYFW.cfg")
    #expect(try answer(of: fewerCrashes, to: violated).verdict == "holds")
    let found = try answer(of: published, to: violated)
    #expect(found == violated.answer && found.traceStates == 3)
    let catchUp = try SpecConfiguration("MCProjection_published_CatchUp.cfg")
    #expect(try answer(of: fewerCrashes, to: catchUp) != catchUp.answer)
  }
}
