import NocturneKit

/// The refinement mapping that the child's hello declares.
///
/// Each fact of a variable is one step of the module. The variables that a node reports itself
/// change with the step's first such fact, or else in a step of their own.
@Canonical
struct ExternalMapping: SpecMapping {
  /// The last abstraction of each replica, as text. An equal one needs no step.
  var abstractions: [Payload]

  static func model(of cluster: MappedCluster<ExternalNode>) throws(SpecRefusal) -> SpecModel {
    guard let spec = Hello.current.declared.spec else { throw SpecRefusal("there is no module") }
    let constants = try spec.constants.map { name, constant throws(SpecRefusal) in
      switch constant {
      case .value(let value): (name: name, value: value)
      case .scenario(let word): (name, try value(of: (try? word.string("")) ?? "", in: cluster))
      }
    }
    var model = SpecModel(constants: SpecValues(constants))
    model.configuration += spec.invariants.map { " INVARIANT " + $0 }.joined()
    return model
  }

  private static func value(of word: String, in cluster: MappedCluster<ExternalNode>)
    throws(SpecRefusal) -> TLAValue
  {
    let scenario = cluster.scenario
    let replicas = cluster.scenario.serverNodes
    let isAboutStake: Bool = ["f", "quorum", "stake"].contains(word)
    if isAboutStake, scenario.cluster.totalStake > Int32.max {
      throw SpecRefusal("the total stake does not fit the 32 bits of an integer in TLA+")
    }
    switch word {
    case "replicas": return .nodes(replicas)
    case "correct": return .nodes(replicas.subtracting(cluster.byzantine))
    case "byzantine": return .nodes(replicas.intersection(cluster.byzantine))
    case "n": return .int(scenario.cluster.replicas)
    case "f": return .int(scenario.cluster.faults)
    case "quorum": return .int(scenario.cluster.quorum)
    case "stake": return .perNode(replicas) { .int(scenario.cluster.stake.weight(of: $0)) }
    default: break
    }
    switch scenario.parameters[String(word.drop { $0 != "." }.dropFirst())] {
    case .boolean(let flag): return .bool(flag)
    case .word(let text): return .string(text)
    case .count(let number) where number <= Int32.max: return .int(number)
    case .duration(let time) where time.microseconds <= Int32.max:
      return .int(Int(time.microseconds))
    default: throw SpecRefusal("'\(word)' does not fit the 32 bits of an integer in TLA+")
    }
  }

  init(_ cluster: MappedCluster<ExternalNode>, _ spec: inout SpecSteps) {
    let replicas = cluster.scenario.serverNodes
    abstractions = Array(repeating: .null, count: replicas.count)
    let variables = (Hello.current.declared.spec?.variables ?? []).map { name, source in
      switch source {
      case .fact: (name: name, value: TLAValue.set([]))
      case .state(let initial):
        (name, TLAValue.perNode(replicas.subtracting(cluster.byzantine)) { _ in initial })
      }
    }
    spec.begin(SpecValues(variables))
  }

  mutating func observe(_ step: NodeStep<ExternalNode>, _ spec: inout SpecSteps) {
    let hello = Hello.current
    guard !step.isByzantine, case .replica(let replica) = step.state,
      let declared = hello.declared.spec
    else { return }
    var updates: [SpecUpdate] = []
    if let abstraction = replica.abstraction, abstraction != abstractions[Int(step.node.index)] {
      abstractions[Int(step.node.index)] = abstraction
      // The replica has checked the text.
      let values = (try? declared.readAbstraction(abstraction.json)) ?? []
      updates = zip(declared.stateVariables, values).map { .assign($0, at: [.node(step.node)], $1) }
    }
    for case .observe(let emitted, let change) in step.effects {
      guard let data = emitted.values else { continue }
      let label = emitted.label
      let variables = declared.variables.filter {
        if case .fact(label) = $0.source { true } else { false }
      }
      if variables.isEmpty { continue }
      let fact = hello.facts[Int(label)]
      guard data.allSatisfy({ $0.isText || Int32(exactly: Int64(bitPattern: $0.code)) != nil })
      else {
        return spec.fail("a value of '\(fact.name)' does not fit the 32 bits of an integer in TLA+")
      }
      let values = data.map { datum -> TLAValue in
        if case .text(let text) = datum {
          .string(text)
        } else {
          .int(Int(truncatingIfNeeded: datum.code))
        }
      }
      let element = values.count == 1 ? values[0] : .tuple(values)
      updates += variables.map {
        change == .unlatch ? .remove($0.name, element) : .insert($0.name, element)
      }
      let witnesses = zip(fact.fields, values).map { (name: $0.name, value: $1) }
      spec.step(nil, witnesses: SpecValues(witnesses), updates)
      updates = []
    }
    if !updates.isEmpty { spec.step(updates) }
  }
}

extension SpecBinding {
  init(_ spec: SpecDeclaration) {
    self.init(
      spec.modules[0],
      find: { name in spec.modules.first { ("/" + $0.name).hasSuffix("/\(name).tla") } },
      mapping: ExternalMapping.self)
  }
}
