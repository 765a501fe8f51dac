import NocturneDeterminism

/// The coordinates of a case in a parameter sweep, for plotting.
@Canonical
package struct SweepPoint: Canonical {
  /// The value of one numeric parameter.
  @Canonical
  package struct Coordinate: Canonical {
    package var name: String
    /// The kind of quantity, such as `a duration`. Only values of one kind share an axis.
    package var dimension: String
    /// The value in base units, such as microseconds for a duration.
    package var steps: UInt64
    /// The unit for display, such as `ms`.
    package var unit: String
    /// The number of base units in one `unit`.
    package var unitSteps: UInt64

    package init(_ name: String, dimension: String, steps: UInt64, unit: String, unitSteps: UInt64)
    {
      self.name = name
      self.dimension = dimension
      self.steps = steps
      self.unit = unit
      self.unitSteps = unitSteps
    }
  }

  package var coordinates: [Coordinate] = []
  /// The planned load of all clients: requests per million seconds for an open loop, concurrent
  /// requests for a closed loop.
  package var load: UInt64 = 0

  package init() {}
}
