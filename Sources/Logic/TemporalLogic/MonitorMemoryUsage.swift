/// A monitor's memory use in bytes. Computed from table sizes, so the same on every machine.
public struct MonitorMemoryUsage: Equatable, Sendable {
  /// The bytes for facts about recent log slots. They are freed when nodes truncate their logs.
  public var window: Int
  /// The bytes that are never freed, and grow with the length of the run.
  public var history: Int

  public init(window: Int = 0, history: Int = 0) {
    self.window = window
    self.history = history
  }

  static func + (left: Self, right: Self) -> Self {
    Self(window: left.window + right.window, history: left.history + right.history)
  }
}
