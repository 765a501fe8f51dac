public import Determinism
public import Faults
public import Machine
public import ModelChecking
import TemporalLogic

/// A cluster as a transition system for the model checker. It runs the same node code as the
/// simulator.
///
/// A state is a row of words: one local state ID per node, the remaining budgets, the monitor state
/// ID, and an incrementally updated sum of fingerprints. IDs depend on the order of discovery, so
/// ordering and fingerprints use canonical bytes instead. Node steps are cached, so most
/// transitions only change a few words.
///
/// The model is untimed: clocks read 0, and a timer that is set may fire at any moment.
public struct ClusterSystem: CompiledModel {
  public internal(set) var width: Int
  public let actions: [String]
  /// The state predicates, followed by `NAME_violated` and `NAME_open` for each fact property.
  public let propositions: [String]
  public let properties: [ModelProperty]
  /// Weak fairness of deliveries, timers, requests, writes and restarts, if the setting asks for
  /// it. Deliveries are fair per link, or per receiver if there are too many links.
  public let fairness: [ActionFairness]
  public let network: ClusterNetwork
  /// The primary of the last view; nil if views are unbounded or have no primary.
  public let lastPrimary: LastPrimary?

  /// The names of the fact properties.
  private let factProperties: [String]
  var steps: ClusterSteps
  var source: any ClusterSource { steps.source }
  /// Whether the setting has ``ReductionHints``.
  public let usesHints: Bool
  let names: ActionNames
  let members: Int
  /// The index in a row of the remaining budgets.
  var budgetWord: Int { members }
  /// The index in a row of the monitor state ID.
  var factWord: Int { members + 1 }
  /// The index in a row of the fingerprint sum, which takes two words.
  var sumWord: Int { members + 2 }
  let routes: Routes
  let budgets: UInt32
  /// Whether the adversary learns from other nodes' messages.
  let overhears: Bool
  private let factBit: UInt64
  /// Whether liveness is checked after GST.
  public let heals: Bool
  private let demandOfAction: [UInt64]
  /// Whether each step joins a node's invisible moves with its next visible move.
  var isCompound = false

  var known = WorkerCache()
  /// The cached moves of each local state; `.unknown` until first needed.
  private var parts: [Part] = []
  private var additions = LookupTable<UInt64, UInt32>()
  var timely = LookupTable<UInt64, UInt32>()
  private var tellings = LookupTable<UInt64, UInt32>()
  var view: SymmetricView
  /// Generates the successors in the condensed form; nil in other forms.
  var condensedSteps: CondensedSteps?

  /// - Precondition: Every fact property is a formula. There are at most 64 propositions, counting
  ///   two for each fact property.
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

  /// Restates a fact property in terms of its monitor's `violated` and `open` flags.
  ///
  /// Deadlines are dropped: "within a time" becomes "eventually".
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

  // Rarely called, so left unspecialised to save compile time.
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
    // There are too many links for a 64-bit set. Use one fairness condition per receiver instead.
    return honest.map { receiver in
      ActionFairness(
        Fairness("WF deliver to \(names.members[receiver])", .weak),
        actions: senders(to: receiver).map {
          Int(names.number(.deliver, at: receiver, from: $0))
        })
    } + demands
  }

  /// Fairness conditions must fit in a 64-bit set.
  private static let maxDemands = 64

  /// Clears this worker's caches, which are invalid after the core is replaced or restricted.
  mutating func forget() {
    (known, parts, timely) = (WorkerCache(), [], LookupTable())
    (additions, tellings) = (LookupTable(), LookupTable())
    view = SymmetricView(source.permutations)
  }

  // MARK: Steps

  /// Starts all nodes in index order. Each combination of their choices gives one initial state.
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
          // Keep the messages that were sent to this node before it started.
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

  /// Applies a node's move to a state.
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

  /// Sets a node's local state, and updates the fingerprint sum.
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

  /// Returns the row with its fingerprint sum computed from scratch.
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

  /// Refreshes the cache if the row contains an ID that this worker has not seen.
  @inline(__always)
  private mutating func meet(_ row: Span<UInt32>) {
    for place in 0..<members where row[place] >= known.localKeys.count { return learn() }
    if row[factWord] >= known.factKeys.count { learn() }
  }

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

  /// Returns the propositions of a quiescent state. If liveness is checked after GST, obligations
  /// that are met after GST no longer count as pending.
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

  /// Fingerprints the interned values, so that the result does not depend on their IDs.
  @inline(__always)
  public mutating func fingerprint(of row: Span<UInt32>) -> UInt64 {
    let sum = UInt64(row[sumWord + 1]) << 32 | UInt64(row[sumWord])
    return (sum &+ UInt64(row[budgetWord]).scattered).scattered
  }

  public mutating func fingerprint128(of row: Span<UInt32>) -> Fingerprint128 {
    // The condensed search has one worker, so its IDs are deterministic. `UInt32` has no padding.
    if condensedSteps != nil { return unsafe Fingerprint.hash128(row.bytes) }
    meet(row)
    var high = UInt64(row[budgetWord]) &* 0xD134_2543_DE82_EF95
    let low = fingerprint(of: row)
    high &+= known.factKeys[Int(row[factWord])].high
    for place in 0..<members { high &+= known.localKeys[Int(row[place])].high }
    return Fingerprint128(high: (high ^ 0x9E37_79B9_7F4A_7C15).scattered, low: low)
  }

  public mutating func demands(
    ofAction action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    let bits = demandOfAction[action]
    if bits == 0 || row.indices.allSatisfy({ row[$0] == next[$0] }) { return 0 }
    return bits
  }

  /// Encodes the interning tables and the vacuity flags.
  public mutating func encodeMemory() -> [UInt8] { source.encodeMemory() }

  public mutating func decodeMemory(_ bytes: [UInt8]) -> Bool {
    defer { learn() }
    return source.decodeMemory(bytes)
  }

  public var memoryBytes: Int { source.memoryBytes }

  public mutating func adoptNotes(of other: Self) {
    source.exercise(other.source.exercised, hasDiscarded: other.skippedSteps.discardedFacts)
  }

  /// Whether any event of a fact property has occurred in the search so far; nil for other names.
  public func isExercised(_ property: String) -> Bool? {
    factProperties.firstIndex(of: property).map { source.exercised[$0] }
  }

  /// The steps that searches have left out so far.
  public var skippedSteps: SkippedSteps { source.skippedSteps }

  public var networkName: String? { network.rawValue }

  /// True: a cluster may become idle, so a deadlock is not an error.
  public var mayEnd: Bool { true }
}
