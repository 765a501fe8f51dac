/// The value of a variable, or of another part, at a constant key, such as `pc[2]`.
///
/// A part has a register, which gets its value at the first use in a state. It stays `unset` if the
/// key is outside the domain.
struct Part {
  static var maxCount: Int { 256 }

  /// The register of the function.
  let whole: Int
  let key: Value
}

extension Program {
  /// The register of which a register is a part; nil if it is no part.
  private func whole(of register: Int32) -> Int32? {
    let index: Int = Int(register) - firstPart
    return parts.indices.contains(index) ? Int32(parts[index].whole) : nil
  }

  /// Shortens the key of a cache: a function stands for its parts if it is read too, or if three of
  /// them are.
  func coarsened(_ reads: [Int32]) -> [Int32] {
    if parts.isEmpty { return reads }
    let wholes: [Int32] = reads.compactMap(whole)
    let common: [Int32] = wholes.filter { whole in wholes.count { $0 == whole } >= 3 }
    let all: [Int32] = Compiler.merged(reads + common)
    let kept: [Int32] = all.filter { register in
      !sequence(first: register, next: whole).dropFirst().contains(where: all.contains)
    }
    return common.isEmpty ? kept : coarsened(kept)
  }
}

extension Evaluator {
  /// The content of a register, which may be a part that has not been used in this state.
  @inline(__always)
  func content(of register: Int) -> Value {
    let value: Value = registers[register]
    return value != .unset ? value : findPart(register)
  }

  @inline(never)
  private func findPart(_ register: Int) -> Value {
    let index: Int = register &- firstPart
    guard index >= 0, index < parts.count else { return .unset }
    let key: Value = parts[index].key
    let whole: Value = content(of: parts[index].whole)
    guard whole != .unset, isFunction(whole) else { return .unset }
    guard let position = try? position(of: key, inDomainOf: whole) else { return .unset }
    registers[register] = heap.items(whole)[position]
    return registers[register]
  }
}
