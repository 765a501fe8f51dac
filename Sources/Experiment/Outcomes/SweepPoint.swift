public import Determinism

/// The coordinates of a case in a parameter sweep, for plotting.
@Canonical
public struct SweepPoint: Canonical {
  /// The value of one numeric parameter.
  @Canonical
  public struct Coordinate: Canonical {
    public var name: String
    /// The kind of quantity, such as `a duration`. Only values of one kind share an axis.
    public var dimension: String
    /// The value in base units, such as microseconds for a duration.
    public var steps: UInt64
    /// The unit for display, such as `ms`.
    public var unit: String
    /// The number of base units in one `unit`.
    public var unitSteps: UInt64

    public init(_ name: String, dimension: String, steps: UInt64, unit: String, unitSteps: UInt64) {
      (self.name, self.dimension, self.steps) = (name, dimension, steps)
      (self.unit, self.unitSteps) = (unit, unitSteps)
    }
  }

  public var coordinates: [Coordinate] = []
  /// The planned load of all clients: requests per million seconds for an open loop, concurrent
  /// requests for a closed loop.
  public var load: UInt64 = 0

  public init() {}
}
