import NocturneClassics
import NocturneKit
import Testing

@Test("The adversary of three-phase lists the honest messages, and reports what it leaves out")
func threePhaseAdversary() throws {
  var configuration = ThreePhase.Configuration(replicas: 4)
  configuration.payloads = 2
  var run = try AdversaryRun(.threePhase, "") { ThreePhase.makeCluster(configuration, $1) }
  #expect(try run.verify(byzantine: [0, 1]).count == 3)
  #expect(try run.forgeries(of: NodeID(0), given: []).omitsLaterSlots)
  run.lastSlot = 100
  #expect(try run.forgeries(of: NodeID(0), given: []).omission != nil)
}
