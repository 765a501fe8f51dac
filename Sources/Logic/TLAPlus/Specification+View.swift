extension Specification {
  /// The variables that the `VIEW` does not show whole, and that can still matter for safety.
  ///
  /// A variable matters if a property or a constraint reads it, or if a step reads it for anything
  /// but the next value of a hidden variable. If none matters, states with the same view have the
  /// same future, and the view hides no violation.
  package var hiddenVariablesThatMatter: [String] {
    guard let view, let next = behaviour?.next else { return [] }
    var shown = [Int]()
    var pending = [view.uncached]
    while let node = pending.popLast() {
      if node.operation == .register { shown.append(node.index) }
      if [.tuple, .record].contains(node.operation) { pending += node.operands.map(\.uncached) }
    }
    let count = variables.count
    let checked = constraints + actionConstraints + properties.flatMap { $0.invariants + $0.steps }
    var reads = (checked + possibilities.map(\.formula)).flatMap { program[$0.node].reads }
    var isVisited = [Bool](repeating: false, count: program.details.count)
    pending = [next]
    while let node = pending.popLast()?.uncached {
      if isVisited[Int(node.fields.detail)] { continue }
      isVisited[Int(node.fields.detail)] = true
      switch node.operation {
      case _ where node.level < .action: reads += program[node].reads
      case .and, .or, .exists, .conditional, .cases, .action: pending += node.operands
      case .unchanged: break
      case .equal
      where node[0].operation == .register && node[0].level == .action
        && !shown.contains(node[0].index - count):
        break
      default: reads += program[node].reads
      }
    }
    return variables.indices.filter {
      !shown.contains($0) && (reads.contains(Int32($0)) || reads.contains(Int32($0 + count)))
    }.map { variables[$0] }
  }
}
