import NocturneDeterminism
import NocturneFaults

/// A constant or randomly distributed delay.
public struct Delay: Hashable, Sendable, CustomStringConvertible {
  /// The delay in the syntax of scenario files.
  public let description: String
  public let sampler: Sampler

  public static let none = Delay(constant: .zero)

  /// The value of `relay: none`, which makes a link direct.
  static let noRelay = Delay("none", .instant)

  package init(_ description: String, _ sampler: Sampler) {
    self.description = description
    self.sampler = sampler
  }

  init(constant duration: Ticks) { self.init(durationText(duration), .constantDelay(duration)) }
}
