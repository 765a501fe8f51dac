import NocturneDeterminism
import Testing

@Test("A change to a CopyOnWrite value leaves its copies as they were, and adds no byte")
func copyOnWrite() throws {
  var changed = CopyOnWrite([1, 2] as [UInt64])
  let copy = changed
  changed.value.append(3)
  #expect(copy.value == [1, 2] && changed.value == [1, 2, 3] && copy != changed)
  #expect(changed.canonicalBytes == changed.value.canonicalBytes)
  #expect(try CopyOnWrite<[UInt64]>(canonicalBytes: copy.canonicalBytes) == copy)
}
