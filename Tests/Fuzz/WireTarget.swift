import NocturneDiagnostics
import NocturneKit
import NocturneOutcomes

@testable import NocturneExternalNodes

extension FuzzTarget {
  /// Plays a child: the first line is its hello, and the others are its replies, over and over.
  ///
  /// A reply begins after its `seq`, because a fuzzer would hardly guess each number.
  static let wire = FuzzTarget(name: "wire") { bytes in
    let lines = bytes.split(separator: 0x0A).map(Array.init)
    guard let first = lines.first else { return }
    let system: ExternalSystem
    do throws(WireError) {
      try Hello(first).makeCurrent()
      system = try ExternalSystem(Hello.current)
    } catch {
      return _ = ChildFailure(error, in: first, called: "hello")
    }
    var tape = [Conversation.Exchange]()
    var number = 1
    for line in repeatElement(lines.dropFirst(), count: 4).joined() {
      tape.append(([], "{\"seq\":\(number),".utf8 + line, []))
      if !line.starts(with: "\"choose\"".utf8) { number += 1 }
    }
    let faults = [
      "", "crashes: [{node: replica 0, at: 2 ms, restart: 3 ms}]",
      "byzantine: [{nodes: replica 0, behaviours: [equivocate, mutate, replay]}]",
    ]
    let text = """
      name: fuzz
      system: \(system.schema.name)
      n: 2
      unsafe: true
      limits: {events: 300}
      links: {default: {delay: 1 ms, corrupt: 10 %}}
      \(faults[bytes.count % faults.count])
      """
    let systems: Registry<SystemEntry> = [system.entry(nil)]
    let file = ScenarioFile.load(SourceText(name: "fuzz", text: text), systems: systems.schemas)
    guard let scenario = file.cases.first?.scenario else { return }
    let session = Session(
      Conversation(playing: tape[...]), scenario, isSearch: false, describes: true,
      declared: system)
    var request = RunRequest(seed: 1, crypto: .ideal, captured: 1..<300)
    request.keptEvents = Array(1..<300)
    _ = try? system.run(scenario, request, in: session)
  }
}
