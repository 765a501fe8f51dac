import Synchronization

// The registers of `TLCGet` and `TLCSet`. A number is a user's register, and a string is a figure
// of the search.
extension Evaluator {
  func userRegister(_ key: Value) throws(Failed) -> Value {
    let known = program.userRegisters.withLock { all in all.first { $0.key == key }?.value }
    if let known { return known }
    if key.isSmall {
      throw fail("the register \(key.small) is read before TLCSet gives it a value")
    }
    throw fail(
      "TLCGet(\(shortText(key))) is not supported here", .unsupported,
      hint: #"there are "level" and "config"; a POSTCONDITION also has "stats" and its fields"#)
  }

  func setUserRegister(_ key: Value, to value: Value) {
    store.pin(key)
    store.pin(value)
    program.userRegisters.withLock { all in
      all.removeAll { $0.key == key }
      all.append((key, value))
    }
  }
}
