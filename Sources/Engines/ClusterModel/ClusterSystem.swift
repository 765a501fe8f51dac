public import Determinism
public import Faults
public import Machine
public import ModelChecking
import TemporalLogic

/// A cluster of nodes, and all that may happen to it within bounds, as a system that the model checker explores: the
/// very nodes, and the very Byzantine nodes, that the simulator runs.
///
/// A state is a row of numbers: for each member one for what it is and what waits for it, then what is left of the budgets,
/// and what the properties know. A sum of the fingerprints of all these follows, which steps keep up to date. The numbers
/// depend on the order in which things were met; whatever is compared or counted goes by canonical bytes. A node takes one
/// step for each of its states, inputs and choices; after that a step of the system is the change of a few words.
///
/// Time stands still: the clocks of nodes say 0, and a timer that is set may run out at any time.
public struct ClusterSystem: CompiledModel {
  /// A word for each member, the budgets, what properties know, and two for the sum.
  public internal(set) var width: Int
  /// What may happen to whom.
  public let actions: [String]
  /// What formulas speak of: what is said of nodes, and how each property of facts stands.
  public let propositions: [String]
  /// What is said of the cluster.
  public let properties: [ModelProperty]
  /// That messages arrive, timers fire, writes end and nodes restart in the end, if it is fair: link by link, or
  /// member by member where there are too many links.
  public let fairness: [ActionFairness]
  /// What becomes of messages.
  public let network: ClusterNetwork
  /// Who leads the last view; nil where views have no end, or nobody leads them.
  public let lastPrimary: LastPrimary?

  /// The properties of facts, by name.
  private let factProperties: [String]
  var steps: ClusterSteps
  var source: any ClusterSource { steps.source }
  /// Whether the setting has ``ReductionHints``.
  public let usesHints: Bool
  let names: ActionNames
  let members: Int
  /// Where rows say what is left of the budgets.
  var budgetWord: Int { members }
  /// Where rows say what properties know.
  var factWord: Int { members + 1 }
  /// Where the two words of the sum begin.
  var sumWord: Int { members + 2 }
  let routes: Routes
  let budgets: UInt32
  /// Whether Byzantine nodes make use of what others say.
  let overhears: Bool
  private let factBit: UInt64
  /// Whether liveness is checked after GST.
  public let heals: Bool
  private let demandOfAction: [UInt64]
  /// Whether its steps are runs of a member, of which others can notice the last move only.
  var isCompound = false

  var known = WorkerCache()
  /// What may happen to members, by their numbers; unknown where nobody has asked.
  private var parts: [Part] = []
  private var additions = LookupTable<UInt64, UInt32>()
  var timely = LookupTable<UInt64, UInt32>()
  private var tellings = LookupTable<UInt64, UInt32>()
  /// How states look once members have changed places.
  var view: SymmetricView
  /// Its steps where whatever makes no difference happens at once; nil where it does not.
  var condensedSteps: CondensedSteps?

  /// A cluster within bounds.
  ///
  /// - Precondition: All properties of facts are formulas, and propositions are at most 64 with two for each of these.
  public init<N: Node>(_ setting: ClusterSetting<N>) {
    let names = setting.actionNames
    self.names = names
    steps = ClusterSteps(ClusterCore(setting, names))
    view = SymmetricView(steps.source.permutations)
    usesHints = setting.hints != nil
    members = names.members.count
    routes = Routes(originals: setting.cluster.members.count, twins: setting.twins)
    width = members + 4
    actions = names.all
    budgets = Budgets.word(setting.bounds)
    overhears = !setting.overheard.isEmpty
    factBit = UInt64(setting.propositions.count)
    heals = setting.heals
    propositions =
      setting.propositions.map(\.name)
      + setting.properties.flatMap { ["\($0.name)_violated", "\($0.name)_open"] }
    properties = setting.modelProperties + setting.properties.map(Self.ofModel)
    factProperties = setting.properties.map(\.name)
    network = setting.bounds.network
    lastPrimary = LastPrimary(setting)
    fairness = setting.isFair ? Self.fairness(setting, names) : []
    var demands = [UInt64](repeating: 0, count: actions.count)
    for (bit, demand) in fairness.enumerated() {
      for action in demand.actions { demands[action] |= 1 << UInt64(bit) }
    }
    demandOfAction = demands
  }

  /// A property of facts as one of what the states say of it.
  ///
  /// What it says of times is left out: what has to come, has to come in the end.
  private static func ofModel<Fact>(_ property: Property<Fact>) -> ModelProperty {
    guard case .formula(let formula) = property.judge else {
      preconditionFailure("\(property.name) has no formula")
    }
    let safe = "!\(property.name)_violated"
    if !formula.isLiveness {
      return ModelProperty(property.name, .always, safe, about: property.summary, tla: property.tla)
    }
    return ModelProperty(
      property.name, .temporal, "G \(safe) & G F !\(property.name)_open", about: property.summary,
      tla: property.tla)
  }

  // Seldom called: one copy serves all models, which saves compiling others.
  @_semantics("optimize.sil.specialize.generic.never")
  private static func fairness<N: Node>(
    _ setting: ClusterSetting<N>, _ names: ActionNames
  ) -> [ActionFairness] {
    let honest = names.members.indices.filter { !setting.lyingPlaces.contains(NodeID($0)) }
    func weak(_ kind: ActionNames.Kind, _ member: Int, from sender: Int = 0) -> ActionFairness {
      let number = Int(names.number(kind, at: member, from: sender))
      let name = names.all[number]
      return ActionFairness(Fairness("WF \(name)", .weak), actions: [number])
    }
    let isPossible = setting.isPossible
    func senders(to receiver: Int) -> [Int] {
      honest.filter { isPossible(.deliver, receiver, $0) }
    }
    var demands: [ActionFairness] = []
    for kind in [ActionNames.Kind.timer, .request, .stored, .boot] {
      demands += honest.filter { isPossible(kind, $0, 0) }.map { weak(kind, $0) }
    }
    let links = honest.flatMap { receiver in
      senders(to: receiver).map { weak(.deliver, receiver, from: $0) }
    }
    if demands.count + links.count <= maxDemands { return links + demands }
    // Too many links for a word: something arrives at each member in the end, if anything waits.
    return honest.map { receiver in
      ActionFairness(
        Fairness("WF deliver to \(names.members[receiver])", .weak),
        actions: senders(to: receiver).map {
          Int(names.number(.deliver, at: receiver, from: $0))
        })
    } + demands
  }

  /// More demands of fairness than these are no set of bits.
  private static let maxDemands = 64

  /// Forgets all numbers, which are another source's.
  mutating func forget() {
    (known, parts, timely) = (WorkerCache(), [], LookupTable())
    (additions, tellings) = (LookupTable(), LookupTable())
    view = SymmetricView(source.permutations)
  }

  // MARK: Steps

  /// All members start, in their order.
  public mutating func appendInitialStates(to buffer: inout SuccessorBuffer) {
    let blanks = (0..<members).map { source.blank($0) }
    var rows = [blanks + [budgets, 0, 0, 0]]
    for place in 0..<members {
      let part = source.boots(of: place)
      learn()
      rows = rows.flatMap { row in
        part.range.map { number in
          var next = row
          let move = known.moves[number]
          var draft = next.mutableSpan
          take(move, at: place, &draft, isBoot: true)
          // A message that came before the restart has waited for it.
          if row[place] != blanks[place] {
            next[place] = source.add(waitingFor: row[place], to: next[place])
            learn()
          }
          return next
        }
      }
    }
    for row in rows {
      buffer.emit(
        Int(names.number(.boot, at: 0)), condensedSteps?.row(of: row) ?? summed(row))
    }
  }

  /// All that may happen, member by member.
  public mutating func appendSuccessors(
    of row: Span<UInt32>, to buffer: inout SuccessorBuffer
  ) {
    if condensedSteps?.appendSuccessors(of: row, to: &buffer) != nil { return }
    if view.isBroken { return buffer.fail() }
    let left = row[budgetWord]
    for place in 0..<members {
      let part = moves(of: row[place])
      for number in part.range {
        let move = known.moves[number]
        let mask = move.cost.mask
        if mask != 0, left & mask == 0 { continue }
        if isCompound {
          buffer.emit(Int(move.action), length: Int(move.length), copying: row) {
            take(move, at: place, &$0)
          }
        } else {
          buffer.emit(Int(move.action), copying: row) { take(move, at: place, &$0) }
        }
      }
    }
  }

  @inline(__always)
  mutating func moves(of local: UInt32) -> Part {
    let place = Int(local)
    if place < parts.count, parts[place].count != Part.unknown.count { return parts[place] }
    return find(movesOf: local)
  }

  @inline(never)
  private mutating func find(movesOf local: UInt32) -> Part {
    let part = isCompound ? steps.runs(local) : steps.moves(local)
    learn()
    parts += repeatElement(.unknown, count: known.localKeys.count - parts.count)
    parts[Int(local)] = part
    return part
  }

  /// Changes a row by a move of a member.
  @inline(__always)
  mutating func take(
    _ move: Move, at place: Int, _ draft: inout MutableSpan<UInt32>, isBoot: Bool = false
  ) {
    replace(place, with: move.local, &draft)
    draft[budgetWord] = (draft[budgetWord] &- move.cost.price) | move.overheard
    if move.sendCount > 0 {
      let sent = Int(move.firstSend)..<Int(move.firstSend + move.sendCount)
      for number in sent {
        let sending = known.sendings[number]
        let receiver = Int(sending.place)
        let after = add(sending.input, to: draft[receiver])
        replace(receiver, with: after, &draft)
      }
      if isCompound && !isBoot {
        for number in sent { settle(Int(known.sendings[number].place), &draft) }
      }
    }
    if isCompound && !isBoot { settle(place, &draft) }
    if move.told == 0 { return }
    let facts = tell(move.told, to: draft[factWord])
    addToSum(
      known.factKeys[Int(facts)].low &- known.factKeys[Int(draft[factWord])].low, &draft)
    draft[factWord] = facts
  }

  /// Changes what a member is, or what waits for it.
  @inline(__always)
  func replace(_ place: Int, with local: UInt32, _ draft: inout MutableSpan<UInt32>) {
    let before = draft[place]
    if local == before { return }
    addToSum(known.localKeys[Int(local)].low &- known.localKeys[Int(before)].low, &draft)
    draft[place] = local
  }

  @inline(__always)
  private func addToSum(_ difference: UInt64, _ draft: inout MutableSpan<UInt32>) {
    let sum = (UInt64(draft[sumWord + 1]) << 32 | UInt64(draft[sumWord])) &+ difference
    draft[sumWord] = UInt32(truncatingIfNeeded: sum)
    draft[sumWord + 1] = UInt32(truncatingIfNeeded: sum >> 32)
  }

  /// A row with the sum that belongs to it.
  private func summed(_ row: [UInt32]) -> [UInt32] {
    var sum = known.factKeys[Int(row[factWord])].low
    for place in 0..<members { sum &+= known.localKeys[Int(row[place])].low }
    return row[..<sumWord] + [
      UInt32(truncatingIfNeeded: sum), UInt32(truncatingIfNeeded: sum >> 32),
    ]
  }

  @inline(__always)
  private mutating func add(_ input: UInt32, to local: UInt32) -> UInt32 {
    let key = UInt64(local) << 32 | UInt64(input)
    if let after = additions[key] { return after }
    let after = steps.adding(input, local)
    additions.insert(key, after)
    learn()
    return after
  }

  private mutating func tell(_ told: UInt32, to state: UInt32) -> UInt32 {
    let key = UInt64(state) << 32 | UInt64(told)
    if let after = tellings[key] { return after }
    let after = steps.telling(told, state)
    tellings.insert(key, after)
    learn()
    return after
  }

  mutating func learn() { steps.learn(&known) }

  // MARK: States

  /// Makes sure that everything in a row is known.
  @inline(__always)
  private mutating func meet(_ row: Span<UInt32>) {
    for place in 0..<members where row[place] >= known.localKeys.count { return learn() }
    if row[factWord] >= known.factKeys.count { learn() }
  }

  /// What nodes make hold, and how the properties of facts stand.
  public mutating func letter(of row: Span<UInt32>) -> UInt64 {
    let facts = Int(row[factWord])
    if facts >= known.factLetters.count { learn() }
    var letter = known.factLetters[facts] << factBit
    for place in 0..<members {
      let local = Int(row[place])
      if local >= known.localLetters.count { learn() }
      letter |= known.localLetters[local]
    }
    return letter
  }

  /// The same, but that nothing is open that comes once the cluster has healed, if that is asked for.
  public mutating func letter(atRest row: Span<UInt32>) -> UInt64 {
    let letter = letter(of: row)
    let open = FactLetter.open << factBit
    if !heals || letter & open == 0 { return letter }
    let parts = condensedSteps?.parts(of: row) ?? (0..<members).map { steps.parts(row[$0]) }
    let healed = Int(source.healed(parts, row[factWord]))
    learn()
    // Keep violations that happen after GST, but ignore obligations that first open after GST.
    let after = known.factLetters[healed] << factBit
    return letter & (~open | after) | after & ~open
  }

  /// That of what the words stand for.
  @inline(__always)
  public mutating func fingerprint(of row: Span<UInt32>) -> UInt64 {
    let sum = UInt64(row[sumWord + 1]) << 32 | UInt64(row[sumWord])
    return (sum &+ UInt64(row[budgetWord]).scattered).scattered
  }

  /// That of what the words stand for.
  public mutating func fingerprint128(of row: Span<UInt32>) -> Fingerprint128 {
    // Numbers of one worker; words of 32 bits have no padding to read.
    if condensedSteps != nil { return unsafe Fingerprint.hash128(row.bytes) }
    meet(row)
    var high = UInt64(row[budgetWord]) &* 0xD134_2543_DE82_EF95
    let low = fingerprint(of: row)
    high &+= known.factKeys[Int(row[factWord])].high
    for place in 0..<members { high &+= known.localKeys[Int(row[place])].high }
    return Fingerprint128(high: (high ^ 0x9E37_79B9_7F4A_7C15).scattered, low: low)
  }

  /// Those whose action it is.
  public mutating func demands(
    ofAction action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    let bits = demandOfAction[action]
    if bits == 0 || row.indices.allSatisfy({ row[$0] == next[$0] }) { return 0 }
    return bits
  }

  /// All that was met, in the order of its numbers, and of which properties of facts something happened.
  public mutating func encodeMemory() -> [UInt8] { source.encodeMemory() }

  /// What had been met gets the numbers that it had.
  public mutating func decodeMemory(_ bytes: [UInt8]) -> Bool {
    defer { learn() }
    return source.decodeMemory(bytes)
  }

  /// That of members and messages, for the most part.
  public var memoryBytes: Int { source.memoryBytes }

  /// Of which properties of facts something happened.
  public mutating func adoptNotes(of other: Self) {
    source.exercise(other.source.exercised, hasDiscarded: other.skippedSteps.discardedFacts)
  }

  /// Whether something happened that a property of facts speaks of, in what was explored so far; nil of others.
  public func isExercised(_ property: String) -> Bool? {
    factProperties.firstIndex(of: property).map { source.exercised[$0] }
  }

  /// The steps that searches have left out so far.
  public var skippedSteps: SkippedSteps { source.skippedSteps }

  /// The network's name.
  public var networkName: String? { network.rawValue }

  /// Nothing has to happen for ever.
  public var mayEnd: Bool { true }
}
