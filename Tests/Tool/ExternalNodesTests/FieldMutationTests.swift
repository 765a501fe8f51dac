import NocturneKit
import Testing

@testable import NocturneExternalNodes

@Suite("Mutating one field of a JSON body")
struct FieldMutationTests {
  @Test("Only that field changes, and it reaches both ends of the declared integers")
  func range() {
    let body = Payload(trusting: Array(#"{"a":5,"b":127}"#.utf8))
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let bodies = (0..<400).compactMap { _ in
      body.mutated(field: 3, integers: -128...127, using: [], alike: [], &random)?.payload
        .description
    }
    #expect(Set(bodies) == Set([-128, -1, 0, 124, 125, 126].map { #"{"a":5,"b":\#($0)}"# }))
  }
}
