import NocturneKit

/// The domain-separation tags for the ledger's hashes and signatures.
extension Tag {
  static let event = Tag("event")
  static let receipt = Tag("receipt")
  static let session = Tag("session")
  static let payload = Tag("payload")
  static let entry = Tag("entry")
  static let executedCommands = Tag("judged")
  static let global = Tag("global")
  static let keyProof = Tag("rk")
  static let quarantine = Tag("qd")
  static let refusal = Tag("nack")
  static let rejectSummary = Tag("rs")
  static let modeVote = Tag("mv")
  static let resume = Tag("rg")
}
