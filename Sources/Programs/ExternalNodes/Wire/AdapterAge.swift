import Synchronization

/// The suspicion that the user's adapter is too old for the wire protocol.
///
/// The adapters of 0.1.0 give version 1 in their hello, although they speak another wire. Like
/// those of 0.2.0, they name no release. So only their behaviour can betray them.
package enum AdapterAge {
  static let remedy =
    "replace your folder 'adapter' by the one that 'nocturne new system' makes, and build again"

  private static let lacksRelease = Atomic(false)
  private static let hasSymptom = Atomic(false)

  static func noteHelloWithoutRelease() { lacksRelease.store(true, ordering: .relaxed) }

  /// Notes that a child has died, has broken the protocol, or has sent a panic without frames.
  static func noteSymptom() { hasSymptom.store(true, ordering: .relaxed) }

  /// The sentence for the answer; nil unless an adapter without a release has shown a symptom.
  package static var warning: String? {
    let isUnnamed = lacksRelease.load(ordering: .relaxed)
    guard isUnnamed, hasSymptom.load(ordering: .relaxed) else { return nil }
    return "your adapter names no release, so it may be too old for this version. "
      + "If it is from 0.1.0, \(remedy). If it is your own, add \"release\" to its hello."
  }
}
