// A search notes each register that it assigns on the scratch stack, so that it can go back.
extension Evaluator {
  @inline(__always)
  func assign(_ value: Value, to register: Int) {
    registers[register] = value
    scratch.push(Value(small: register))
    search.unassigned &-= 1
  }

  /// Gives the variables of an `unchanged` node their values. Returns false if one has another.
  @inline(__always)
  func assignUnchanged(_ node: Node) throws(Failed) -> Bool {
    for variable in node.operands {
      let primed = variableCount &+ variable.index
      if registers[primed] == .unset {
        assign(try evaluate(variable), to: primed)
      } else if !(try areEqual(registers[primed], registers[variable.index])) {
        return false
      }
    }
    return true
  }

  /// Goes back to an earlier height of the scratch stack and number of unassigned variables.
  @inline(__always)
  func undoAssignments(at mark: Int, until unassigned: Int) {
    for register in scratch.storage.part(from: mark, count: unassigned &- search.unassigned) {
      registers[register.small] = .unset
    }
    scratch.count = mark
    search.unassigned = unassigned
  }
}
