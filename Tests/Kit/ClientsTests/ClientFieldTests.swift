import NocturneDiagnostics
import NocturneKit
import Testing

@Suite("Scenario fields of clients and fault models")
struct ClientFieldTests {
  @Test(
    "A setting that cannot take effect gets one diagnostic",
    arguments: [
      ("clients: {mix: {reed: 1}}", "unknown-word"),
      ("clients: {mix: {read: 0}}", "out-of-range"),
      ("clients: {count: 2, groups: {a: {}}}", "no-effect"),
      ("clients: {groups: {a: {groups: {}}}}", "unknown-field"),
      ("clients: {groups: {a: {}, b: {load: {start: 2 h}}}}", "no-effect"),
      ("clients: {groups: {a: {count: 9000}, b: {count: 9000}}}", "out-of-range"),
      ("clients: {groups: {reply: {}}}", "bad-name"),
      ("clients: {groups: {messages: {}}}", "bad-name"),
      ("clients: {load: {model: closed, think: {uniform: [1 ms, 2 ms]}}}", "system-check"),
      ("liveness: {after: 1 s, within: 10 ms}", "no-effect"),
      ("parameters: {retry: 0 ms}", "system-check"),
      ("parameters: {retryLimit: 1 ms}", "system-check"),
      ("crashes: [{node: client 0, at: 1 s, restart: 2 s}]", "system-check"),
      ("schedule: [{crash: client 0}, {restart: client 0}]", "system-check"),
      ("check: {budgets: {crash: 1, restart: 1}}", "system-check"),
    ])
  func refused(fields: String, code: String) {
    #expect(Echo.load(fields).diagnostics.map(\.code) == [code])
  }

  @Test("Clients are numbered through the groups, after the replicas")
  func numbering() throws {
    let scenario = try Echo.scenario("clients: {groups: {a: {count: 2}, b: {count: 0}, c: {}}}")
    #expect(scenario.clientGroups.map(\.nodes) == [NodeSet(4..<6), [], NodeSet(6..<7)])
  }

  @Test("The fault model decides the default and valid sizes")
  func faultModel() throws {
    let byzantine = try Echo.scenario("n: 5").cluster
    #expect((byzantine.faults, byzantine.quorum) == (1, 4))
    let crash = try Echo.scenario("n: 5", .crash).cluster
    #expect((crash.faults, crash.quorum) == (2, 3))
    #expect(Echo.load("n: 4\nf: 2", .crash).diagnostics.map(\.code) == ["too-few-replicas"])
    #expect(Echo.load("n: 4\nquorum: 2", .crash).diagnostics.map(\.code) == ["quorum-too-small"])
    let silent = Echo.load("byzantine: [{nodes: replica 0, behaviours: [silent]}]", .crash)
    #expect(silent.diagnostics.first?.message.hasSuffix("tolerates only crashes") == true)
  }
}
