public import Cryptography
public import Determinism
import Machine

/// A scenario's name, and the choices that replace the defaults in its file.
public struct ScenarioSelection: Sendable {
  /// A path, or the name of a file under `scenarios/`.
  public var scenario: String
  /// Nil selects all cases.
  public var caseName: String?
  public var settings: [Setting]
  public var crypto: CryptoMode?
  public var seeds: SeedRange?

  public init(
    _ scenario: String, caseName: String? = nil, settings: [Setting] = [],
    crypto: CryptoMode? = nil, seeds: SeedRange? = nil
  ) {
    (self.scenario, self.caseName, self.settings) = (scenario, caseName, settings)
    (self.crypto, self.seeds) = (crypto, seeds)
  }
}

/// An override of one field of a scenario; what `--set KEY=VALUE` says.
@Canonical
public struct Setting: Hashable, Canonical {
  /// The field, with dots between the levels.
  public let key: String
  /// As in the scenario file.
  public let value: String
  /// As `--set` takes it.
  package var words: String { "\(key)=\(value)" }

  /// An override.
  public init(key: String, value: String) {
    self.key = key
    self.value = value
  }
}

/// A scenario with all that is needed to read it again on another machine.
@Canonical
package struct ScenarioSource: Canonical {
  /// A file that the scenario names, such as a latency table.
  @Canonical
  struct Table: Canonical {
    var name: String
    var bytes: [UInt8]
  }

  /// The scenario's name in replay lines. It is never opened as a path.
  package var reference: String
  var text: [UInt8]
  var tables: [Table] = []
  /// The overrides, in order.
  package var settings: [Setting]
  /// The case and the mode of signatures, if the command line chose them.
  package var caseName: String?
  package var crypto: String?
}
