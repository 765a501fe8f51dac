public import Determinism
import Machine

/// The place of a case on the axes of a sweep.
@Canonical
public struct SweepPoint: Canonical {
  /// A parameter that is a quantity.
  @Canonical
  public struct Coordinate: Canonical {
    /// The parameter.
    public var name: String
    /// The kind of quantity, such as `a duration`. Only values of one kind share an axis.
    public var dimension: String
    /// The value, in the smallest steps of the dimension.
    public var steps: UInt64
    /// A unit that suits the value.
    public var unit: String
    /// The number of steps that make one `unit`.
    public var unitSteps: UInt64

    /// A quantity.
    public init(_ name: String, dimension: String, steps: UInt64, unit: String, unitSteps: UInt64) {
      (self.name, self.dimension, self.steps) = (name, dimension, steps)
      (self.unit, self.unitSteps) = (unit, unitSteps)
    }
  }

  /// The parameters that are quantities.
  public var coordinates: [Coordinate] = []
  /// The planned load of all clients: requests in a million seconds if it is open, requests at a time if closed.
  public var load: UInt64 = 0

  /// A case outside any sweep.
  public init() {}
}
