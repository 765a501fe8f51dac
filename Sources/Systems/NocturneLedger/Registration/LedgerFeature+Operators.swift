import NocturneKit

extension LedgerFeature {
  static let domains = LedgerFeature(parameters: [], properties: ["I2"], behaviours: []) { _ in
    false
  }
  static let coherence = LedgerFeature(
    parameters: [], properties: ["NoFalseQuarantine"], behaviours: []
  ) { _ in false }
  static let modes = LedgerFeature(
    parameters: [], properties: ["ModeAuthority", "NoFlap", "ModeReturn"], behaviours: []
  ) { _ in false }
  static let halting = LedgerFeature(
    parameters: [], properties: ["NoFalseHalt"] + forkProperties, behaviours: []
  ) { _ in false }
  static let observers = LedgerFeature(
    parameters: [], properties: ["I5", "ObservedDurable"], behaviours: []
  ) { _ in false }
  static let forkProperties = ["HaltSpreads", "Accountable", "I4", "EpochUnique"]
}
