import NocturneTestScale
import Testing

@testable import NocturneBenchmarks
@testable import NocturneCommands
@testable import NocturneHost

@Suite("Models beside SPIN")
struct SpinTests {
  static let needsSpin: ConditionTrait = .enabled(
    if: isInstalled, "SPIN is not installed; '.ci/setup spin gcc' installs it")

  /// These verifiers run for far less time than it takes to optimise them.
  private static let unoptimised = "-O0"

  private static let isInstalled: Bool = {
    let words = ["-c", "command -v spin && command -v gcc"]
    return (try? Subprocess(executable: "/bin/sh", arguments: words).run().exitCode) == 0
  }()

  @Test(
    "SPIN finds as many states of two-phase commit as we do", needsSpin, .needsFullScale,
    arguments: [(3, 288), (5, 8_832)])
  func twoPhaseCommit(managers: Int, states: UInt64) {
    var warnings: [String] = []
    let peer = SpinBaseline(
      model: SpinModel.twoPhaseCommit(managers: managers),
      defines: ["-DSAFETY", "-DNOREDUCE", Self.unoptimised],
      arguments: ["-m100000"], expectedOutput: " \(states) states, stored", items: states)
    #expect(peer.measurePicosecondsPerItem { warnings.append($0) } != nil, "\(warnings)")
    // A wrong state count is rejected.
    let wrong = SpinBaseline(
      model: peer.model, defines: peer.defines, arguments: peer.arguments,
      expectedOutput: " \(states + 1) states, stored", items: states)
    #expect(wrong.measurePicosecondsPerItem { warnings.append($0) } == nil && warnings.count == 1)
  }

  @Test("SPIN confirms that some philosopher eats infinitely often", needsSpin, .needsFullScale)
  func philosophers() {
    var warnings: [String] = []
    let peer = SpinBaseline(
      model: SpinModel.philosophers(count: 4), defines: [Self.unoptimised],
      arguments: ["-a", "-f", "-m100000"],
      expectedOutput: "errors: 0", items: 1)
    #expect(peer.measurePicosecondsPerItem { warnings.append($0) } != nil, "\(warnings)")
    // Guard against vacuity: a false property must fail.
    let wrong = SpinBaseline(
      model: peer.model.replacing("[] <> EATING", with: "<> [] EATING"), defines: peer.defines,
      arguments: peer.arguments, expectedOutput: "errors: 0", items: 1)
    #expect(wrong.measurePicosecondsPerItem { warnings.append($0) } == nil)
  }

  @Test("A failing baseline gives a warning and no figure")
  func missing() {
    var warnings: [String] = []
    let peer = SpinBaseline(
      model: "no such language", defines: [], arguments: [], expectedOutput: "errors: 0", items: 1)
    #expect(peer.measurePicosecondsPerItem { warnings.append($0) } == nil)
    #expect(warnings.count == 1 && warnings[0].hasPrefix("SPIN is left out: "))
  }
}
