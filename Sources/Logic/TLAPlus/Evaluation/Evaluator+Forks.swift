extension Evaluator {
  static var maxForks: Int { 1 << 29 }

  /// The number of ways in which TLC satisfies a formula that assigns nothing; 0 if it is false.
  @inline(never)
  func forks(of node: Node) throws(Failed) -> Int {
    if !node.fields.forks { return try test(node) ? 1 : 0 }
    var total = node.operation == .and || node.operation == .forAll ? 1 : 0
    do {
      switch node.operation {
      case .cached: return try lookUp(node, countsForks: true).small
      case .or: for part in node.operands { total &+= try forks(of: part) }
      case .and:
        for part in node.operands where total > 0 {
          total = min(total &* (try forks(of: part)), Self.maxForks)
        }
      case .exists, .forAll:
        let elements = try enumerate(node[0])
        let outer = registers[node.index]
        defer { registers[node.index] = outer }
        for element in elements {
          registers[node.index] = element
          let count = try forks(of: node[1])
          total = min(node.operation == .exists ? total &+ count : total &* count, Self.maxForks)
          if total == 0 && node.operation == .forAll { break }
        }
      case .implies: return try test(node[0]) ? try forks(of: node[1]) : 1
      case .conditional: return try forks(of: try test(node[0]) ? node[1] : node[2])
      case .cases: return try forks(of: try arm(of: node))
      case .call: return try call(node) { body throws(Failed) in try forks(of: body) }
      case .applyBody:
        return try binding(node.index, to: try key(of: node)) { () throws(Failed) in
          try forks(of: node[1])
        }
      case .select: return try forks(of: node[1])
      case .function: return try test(node) ? 1 : 0
      default:
        try spend(1)
        return try forks(of: node[0])
      }
    } catch { throw locate(error, at: node) }
    return min(total, Self.maxForks)
  }
}
