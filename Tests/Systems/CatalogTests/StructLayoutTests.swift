import NocturneDeterminism
import Testing

@testable import NocturneRegistration

@Suite("Reading a struct without a Mirror")
struct StructLayoutTests {
  private final class Shared {}

  private struct Mixed<Extra> {
    var flag = false
    var wide: UInt128 = 0
    var nothing: Void = ()
    var text: String?
    var anything: Any = 0
    var pair = (UInt8(0), [Int]())
    var extra: Extra
  }

  private struct Weak {
    weak var other: Shared?
  }

  private struct Thin {
    var number = 1
    let type = Weak.self
  }

  private static func texts(_ parts: [(key: String, value: Any)]) -> [String] {
    parts.map { "\($0.key) \($0.value)" }
  }

  @Test(
    "It gives the fields that a Mirror gives, and misses no change",
    arguments: 1...30 as ClosedRange<UInt64>)
  func agreesWithMirror(seed: UInt64) throws {
    var random = RandomStream(seed: seed, name: "fields", index: 0)
    func value() -> Mixed<[String]> {
      var value = Mixed(extra: random.randomBelow(2) == 0 ? [] : ["a long text on the heap"])
      value.flag = random.randomBelow(2) == 0
      value.wide = UInt128(random.randomBelow(2)) << 100
      value.text = random.randomBelow(2) == 0 ? nil : "x"
      value.anything = random.randomBelow(2) == 0 ? 1.5 : [1, 2]
      value.pair.1 = random.randomBelow(2) == 0 ? [] : [3]
      return value
    }
    let values = [value(), value()]
    let mirrored = values.map {
      Mirror(reflecting: $0).children.map { "\($0.label ?? "") \($0.value)" }
    }
    let layout = try #require(StructLayout(Mirror(reflecting: values[0])))
    #expect(values.map { Self.texts(layout.parts(of: $0) ?? []) } == mirrored)
    let changed = try #require(layout.changedParts(from: values[0], to: values[1]))
    let found = Self.texts(changed.map { ($0.key, $0.new) })
    #expect(mirrored[1].filter { !mirrored[0].contains($0) }.allSatisfy(found.contains))
    #expect(layout.changedParts(from: values[0], to: 7) == nil)
  }

  @Test("A weak field, a metatype, an enum and a class are left to a Mirror")
  func refuses() {
    for value in [Weak(), Thin(), Optional(1) as Any, Shared(), [1]] as [Any] {
      #expect(StructLayout(Mirror(reflecting: value)) == nil, "\(type(of: value))")
    }
  }
}
