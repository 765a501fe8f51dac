import Testing

@testable import Benchmarks
@testable import Commands
@testable import Host

@Suite("Models beside SPIN")
struct SpinTests {
  /// Whether SPIN and gcc are installed.
  static let isHere: Bool = {
    let words = ["-c", "command -v spin && command -v gcc"]
    return (try? Subprocess(executable: "/bin/sh", arguments: words).run().exitCode) == 0
  }()

  @Test(
    "SPIN finds as many states of two-phase commit as we do", .enabled(if: isHere),
    arguments: [(3, 288), (5, 8_832)])
  func twoPhaseCommit(managers: Int, states: UInt64) {
    var told: [String] = []
    let peer = SpinPeer(
      model: SpinModel.twoPhaseCommit(managers: managers), defines: ["-DSAFETY", "-DNOREDUCE"],
      arguments: ["-m100000"], proof: " \(states) states, stored", items: states)
    #expect(peer.run { told.append($0) } != nil, "\(told)")
    // A wrong state count is rejected.
    let wrong = SpinPeer(
      model: peer.model, defines: peer.defines, arguments: peer.arguments,
      proof: " \(states + 1) states, stored", items: states)
    #expect(wrong.run { told.append($0) } == nil && told.count == 1)
  }

  @Test("SPIN confirms that some philosopher eats infinitely often", .enabled(if: isHere))
  func philosophers() {
    var told: [String] = []
    let peer = SpinPeer(
      model: SpinModel.philosophers(seats: 4), defines: [], arguments: ["-a", "-f", "-m100000"],
      proof: "errors: 0", items: 1)
    #expect(peer.run { told.append($0) } != nil, "\(told)")
    // Guard against vacuity: a false property must fail.
    let wrong = SpinPeer(
      model: peer.model.replacing("[] <> EATING", with: "<> [] EATING"), defines: peer.defines,
      arguments: peer.arguments, proof: "errors: 0", items: 1)
    #expect(wrong.run { told.append($0) } == nil)
  }

  @Test("A failing baseline gives a warning and no figure")
  func missing() {
    var told: [String] = []
    let peer = SpinPeer(
      model: "no such language", defines: [], arguments: [], proof: "errors: 0", items: 1)
    #expect(peer.run { told.append($0) } == nil)
    #expect(told.count == 1 && told[0].hasPrefix("SPIN is left out: "))
  }
}
