/// The JSON document of `version`.
public struct VersionDocument: Equatable, Sendable {
  /// `debug` or `release`.
  public var configuration: String
  /// The processor that the program was built for.
  public var processor: String
  /// The operating system that the program was built for.
  public var system: String

  public init(configuration: String, processor: String, system: String) {
    self.configuration = configuration
    self.processor = processor
    self.system = system
  }

  public func json() -> String {
    var json = JSONWriter()
    json.envelope(command: "version", exit: 0) { json in
      json.field("configuration", configuration)
      json.field("processor", processor)
      json.field("system", system)
    }
    return json.text
  }
}
