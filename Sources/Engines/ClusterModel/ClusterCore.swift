import Cryptography
import Determinism
import Faults
import Machine
import ModelChecking
import TemporalLogic

/// What all workers of a search share: everything that was ever met, by number, and what comes of it.
/// A node takes a step here, once for each state of it and each input; workers remember the answers. All of it happens
/// under one lock, since it is rare.
final class ClusterCore<N: Node>: ClusterSource, @unchecked Sendable {
  // Unchecked, as the lock guards whatever changes.
  private let gate = Gate()
  /// The members and the second copies of those that exist twice, by place.
  let members: [Cluster<N>.Member]
  let routes: Routes
  let cryptographer: Cryptographer
  let bounds: ClusterBounds
  let names: ActionNames
  let requests: [N.S.Timer?]
  /// Whose facts are checked.
  let correct: NodeSet
  let grants: [(key: SigningKey, owner: NodeID, holder: NodeID)]
  let differencesOfNodes: (@Sendable (N, N) -> [ModelVariable])?
  let letterOfNode: @Sendable (Int, N) -> UInt64
  let textOfNode: @Sendable (N) -> String

  /// What the adversary can construct.
  private(set) var constructed: [Construction] = []
  let constructionsPerSlot: Int
  /// The messages that it has to have heard for some of that.
  private(set) var overheard: [UInt32] = []
  let adversary: NodeSet
  let lying: NodeSet

  var inputs = Interner<Pending<N.S>>()
  var seats = Interner<Seat<N>>()
  /// What waits for members, by the numbers of inputs.
  var inboxes = Interner<[UInt32]>()
  /// Members as they are with what waits for them: the words of states.
  private(set) var locals: [LocalState] = []
  private(set) var localKeys: [Fingerprint128] = []
  private(set) var localLetters: [UInt64] = []
  private var localsOf = LookupTable<UInt64, UInt32>()
  var facts: FactStates<N.S.Fact>
  var seatLetters: [UInt64] = []
  var seatMarks: [SeatMark] = []
  var moves: [Move] = []
  var sendings: [Sending] = []
  var movesOf = LookupTable<UInt64, Part>()
  /// The moves that end runs of silent ones, and the numbers of the moves of such runs.
  var runsOf = LookupTable<UInt64, Part>()
  var runParts: [UInt32] = []
  /// The kinds of moves that happen; nil for all.
  var allowed: LookupTable<Fingerprint128, Bool>?
  /// What comes of steps, and which of it of a member's state and an input.
  var results: [Result] = []
  var resultsOf = LookupTable<UInt64, Part>()
  var inputKeys: [[UInt8]] = []
  var marks: [InputMark] = []
  let setting: ClusterSetting<N>
  /// What makes no difference to honest nodes, where states are told apart by less than whatever differs.
  let hints: ReductionHints<N>?
  let omissions: Omissions
  let takesRoutine: Bool
  // By themselves, as the whole setting would be copied whenever they are asked for.
  let views: ViewStructure<N>?
  var skipped = SkippedSteps()
  /// Whether what comes has to be taken in the end, and cannot be taken again.
  let hasOneChance: Bool
  var symmetry: Symmetry
  /// What is known of the use that members have for messages.
  var uses = LookupTable<UInt64, Timeliness>()
  /// What Byzantine nodes can send to members as they are.
  var liesTo = LookupTable<UInt64, [ByzantineEffect]>()

  init(_ setting: ClusterSetting<N>, _ names: ActionNames, _ detail: Detail = .all) {
    self.setting = setting
    // On a link in order, what makes no difference is in the way of what does.
    hints = detail == .all || setting.bounds.network == .fifo ? nil : setting.hints
    omissions =
      hints == nil ? [] : setting.bounds.omissions(repeating: setting.views?.resendTimers ?? [])
    takesRoutine = detail == .verdicts
    let groups = detail == .all ? setting.interchangeable : []
    symmetry = Symmetry(Permutations(of: groups, among: setting.members.count))
    (members, cryptographer) = (setting.members, setting.cryptographer)
    routes = Routes(originals: setting.cluster.members.count, twins: setting.twins)
    bounds = setting.bounds
    lying = setting.lyingPlaces
    self.names = names
    correct = NodeSet(setting.members.indices).subtracting(setting.lyingPlaces)
    requests = setting.members.indices.map { place in
      setting.requests.first { $0.node.index == place }?.timer
    }
    letterOfNode = setting.letterOfNode
    views = setting.views
    hasOneChance = setting.isFair && setting.bounds.network != .set
    textOfNode = setting.textOfNode
    differencesOfNodes = setting.differences
    facts = FactStates(
      setting.properties, correct: correct, isLasting: setting.bounds.crashes == 0)
    (adversary, constructionsPerSlot) = (setting.adversary, setting.constructionsPerSlot)
    let members = setting.cluster.members
    grants = setting.coalitions.flatMap { nodes in
      nodes.flatMap { owner in
        nodes.compactMap { holder in
          guard owner != holder, let key = members[Int(owner.index)].key else { return nil }
          return (key, owner, holder)
        }
      }
    }
    overheard = setting.overheard.map { number(.message($0.message, from: $0.sender.index)) }
    for liar in setting.adversary {
      construct(setting.constructions(liar), setting.fabrications(liar), by: liar)
    }
    beginExchanges()
  }

  /// A message that a Byzantine node can send at any time, once it has heard what it needs for it.
  struct Construction {
    let input: UInt32
    let cost: Budgets.Cost
    let liar: NodeID
    /// Of the same Byzantine node, type, view and slot.
    let group: Int
    /// Whether it has to be remembered who has heard it, as there are more of its group than may be said.
    var isCounted = false
  }

  private func construct(
    _ messages: [[N.S.Message]], _ fabrications: [[N.S.Message]], by liar: NodeID
  ) {
    let first = constructed.count
    var groups: [(label: UInt8, view: UInt32, slot: UInt64, key: UInt64)] = []
    func add(_ message: N.S.Message, _ cost: Budgets.Cost, group: Int) {
      if !setting.isSaid(message) { return }
      let input = number(.message(message, from: liar.index))
      if skipsForView(input) || constructed[first...].contains(where: { $0.input == input }) {
        return
      }
      constructed.append(Construction(input: input, cost: cost, liar: liar, group: group))
    }
    for (messages, cost) in zip(messages, Budgets.Cost.overheard) {
      for message in messages {
        let kind = (message.label, message.view, message.slot, message.conflictKey)
        let group = groups.firstIndex { $0 == kind } ?? groups.count
        if group == groups.count { groups.append(kind) }
        add(message, cost, group: first + group)
      }
    }
    for place in first..<constructed.count {
      let alternatives = constructed[first...].count { $0.group == constructed[place].group }
      constructed[place].isCounted = alternatives > constructionsPerSlot
    }
    for (messages, cost) in zip(fabrications, Budgets.Cost.overheard) {
      // Each is a group of its own, of which nobody counts anything.
      for message in messages { add(message, cost, group: .max) }
    }
  }

  /// What does not change in condensed steps; nil where there are none.
  var condensedTraits: CondensedTraits? {
    // Where somebody lies as it goes, it makes a difference whose word comes first.
    if hints == nil || lying != adversary || members.count > 64 { return nil }
    return CondensedTraits(
      isSet: bounds.network == .set, hasAdversary: !adversary.isEmpty,
      mayLose: bounds.network != .set && bounds.drops > 0)
  }

  /// Does something while nobody else is here.
  func locked<Result>(_ body: () -> Result) -> Result { gate.locked(body) }

  // MARK: Steps of nodes

  /// What a step of a node does to itself and others.
  struct Outcome {
    var seat: Seat<N>
    var effects: [Effect<N.S>]

    /// Whether it changes what the stores keep, or will.
    var writes: Bool {
      effects.contains {
        switch $0 {
        case .write, .forget: true
        default: false
        }
      }
    }
  }

  /// Everything that can come of an input: a step is taken once for each answer to its choices.
  func outcomes(of input: Input<N.S>, at seat: Seat<N>) -> [Outcome] {
    var (outcomes, answers): ([Outcome], [Int]?) = ([], [])
    while let given = answers {
      var context = Context<N.S>(
        cryptographer: cryptographer, prices: CostModel(),
        choices: .scripted(answers: given, alternatives: []))
      for grant in grants { context.grant(grant.key, of: grant.owner, to: grant.holder) }
      let place = Int(seat.place)
      context.begin(
        as: routes.identity(place), at: .zero, key: members[place].key, nextTicket: seat.nextTicket)
      var after = seat
      // A node that is down starts as it was in the beginning.
      var node = seat.node ?? members[place].node
      if let schemes = setting.schemes, adversary.contains(NodeID(place)),
        case .received(let message, _) = input
      {
        schemes.overhear(&node, message, &context)
      } else {
        node.step(input, &context)
      }
      after.node = node
      after.nextTicket = context.ticketAfter
      outcomes.append(Outcome(seat: after, effects: context.effects))
      answers = Self.next(given, context.alternatives)
    }
    return outcomes
  }

  /// The answers to try after some: the last that can be greater is by one, and those after it are forgotten.
  private static func next(_ answers: [Int], _ alternatives: [Int]) -> [Int]? {
    var all = answers + Array(repeating: 0, count: max(0, alternatives.count - answers.count))
    while let last = all.popLast() {
      if last + 1 < alternatives[all.count] { return all + [last + 1] }
    }
    return nil
  }

  // MARK: Numbers

  func number(_ pending: Pending<N.S>) -> UInt32 {
    let bytes = bytes(of: pending, without: omissions)
    let number = inputs.number(of: bytes) { pending }
    if Int(number) == inputKeys.count {
      inputKeys.append(bytes)
      switch pending {
      case .message(_, let sender):
        marks.append(InputMark(isMessage: true, sender: sender, timer: 0))
      case .timer(let timer):
        marks.append(InputMark(isMessage: false, sender: .max, timer: timer.label))
      }
    }
    return number
  }

  /// The canonical bytes of what waits; what a Byzantine node sends is told from all else to the letter, but for who has signed what it
  /// proves.
  func bytes(of pending: Pending<N.S>, without omissions: Omissions) -> [UInt8] {
    guard case .message(let message, let sender) = pending else {
      return pending.bytes(without: omissions)
    }
    if isLying(Int(sender)) {
      guard let kind = setting.schemes?.proof(message) else { return pending.bytes() }
      return [.max, kind] + pending.bytes(without: omissions.intersection(.evidence))
    }
    return
      (!omissions.isEmpty && isSenderIndependent(pending) ? .message(message, from: .max) : pending)
      .bytes(without: omissions)
  }

  /// Whether it means the same whoever sends it.
  func isSenderIndependent(_ pending: Pending<N.S>) -> Bool {
    guard case .message(let message, let sender) = pending, !isLying(Int(sender)) else {
      return false
    }
    return setting.hints?.isSenderIndependent(message) ?? false
  }

  func isLying(_ place: Int) -> Bool { lying.contains(NodeID(place)) }

  /// Whether somebody says whatever can be constructed, at any time, and nothing else.
  func canConstruct(_ place: UInt16) -> Bool { adversary.contains(NodeID(Int(place))) }

  /// The canonical bytes of a member; who may crash will read what it has kept.
  private func bytes(of seat: Seat<N>) -> [UInt8] {
    var omissions = omissionsThatHold(omissions, for: seat)
    if mayCrash(seat) {
      // How far others have come decides whom it helps.
      if hasOneChance { omissions.remove(.recovery) }
      // It may restart in an earlier view.
      return seat.bytes(without: omissions, keepsTimers: true)
    }
    let isRead = hints == nil || seat.node == nil || isLying(Int(seat.place))
    return (isRead ? seat : seat.withoutWritten).bytes(without: omissions)
  }

  /// Those of some omissions that make no difference to a member as it is.
  func omissionsThatHold(_ omissions: Omissions, for seat: Seat<N>) -> Omissions {
    if adversary.contains(NodeID(Int(seat.place))) { return omissions.intersection(.evidence) }
    if isLying(Int(seat.place)) { return [] }
    return viewsLeft(to: seat) == 0 ? omissions : omissions.subtracting(.patience)
  }

  func mayCrash(_ seat: Seat<N>) -> Bool {
    if bounds.crashes == 0 || bounds.crashes == 1 && seat.isBack { return false }
    return bounds.crashing?.contains(routes.identity(Int(seat.place))) ?? true
  }

  private func mark(of seat: Seat<N>) -> SeatMark {
    SeatMark(
      place: Int(seat.place), isUp: seat.node != nil, mayCrash: mayCrash(seat),
      timers: seat.timers, viewsLeft: viewsLeft(to: seat), heard: seat.heard,
      pending: seat.stores.map { $0.pending.first?.ticket })
  }

  func key(of seat: Seat<N>) -> Fingerprint128 { Fingerprint.hash128(bytes(of: seat)) }

  func number(_ seat: Seat<N>) -> UInt32 {
    let number = seats.number(of: bytes(of: seat)) { simplified(seat) }
    if Int(number) == seatLetters.count {
      seatMarks.append(mark(of: seat))
      seatLetters.append(seat.node.map { letterOfNode(Int(seat.place), $0) } ?? 0)
    }
    return number
  }

  /// The number of a member as it is, with what waits for it.
  func number(seat: UInt32, inbox: UInt32) -> UInt32 {
    let key = UInt64(seat) << 32 | UInt64(inbox)
    if let known = localsOf[key] { return known }
    let number = UInt32(locals.count)
    localsOf.insert(key, number)
    locals.append(LocalState(seat: seat, inbox: inbox))
    let (own, waiting) = (seats.key(seat), inboxes.key(inbox))
    localKeys.append(
      Fingerprint128(high: own.high &+ waiting.high, low: own.low &+ waiting.low))
    localLetters.append(seatLetters[Int(seat)])
    return number
  }

  /// What waits for a member.
  func inbox(of local: UInt32) -> [UInt32] { inbox(locals[Int(local)].inbox) }

  func number(ofInbox inbox: [UInt32], at place: Int) -> UInt32 {
    var writer = CanonicalWriter(capacity: 16 * inbox.count + 8)
    writer.put(UInt16(place))
    for input in inbox {
      let key = inputs.key(input)
      writer.put(key.high)
      writer.put(key.low)
    }
    return inboxes.number(of: writer.bytes) { inbox }
  }

  /// What waits, by the numbers of inputs in canonical order.
  func inbox(_ number: UInt32) -> [UInt32] { inboxes[number] }

  // MARK: Inboxes

  /// Takes a message, or a timer, into what waits.
  func insert(_ input: UInt32, into inbox: inout [UInt32]) {
    let isMessage = isMessage(input)
    let isKept = !isMessage || bounds.network == .set || canConstruct(sender(input))
    if isKept, inbox.contains(input) { return }
    if isMessage, bounds.network == .fifo {
      let sender = sender(input)
      let place =
        inbox.firstIndex { !self.isMessage($0) || self.sender($0) > sender } ?? inbox.count
      return inbox.insert(input, at: place)
    }
    let bytes = inputKeys[Int(input)]
    let place =
      inbox.firstIndex { !inputKeys[Int($0)].lexicographicallyPrecedes(bytes) } ?? inbox.count
    inbox.insert(input, at: place)
  }

  func isMessage(_ input: UInt32) -> Bool { marks[Int(input)].isMessage }

  func sender(_ input: UInt32) -> UInt16 { marks[Int(input)].sender }

  /// Whether what waits for a member is a timer that may fire.
  func canRunOut(_ input: UInt32, at seat: UInt32) -> Bool {
    let (mark, seat) = (marks[Int(input)], seatMarks[Int(seat)])
    return !mark.isMessage && !seat.isInLastView && bounds.canRunOut(mark.timer, with: seat.timers)
      && !skipsForView(input)
  }

  func add(_ input: UInt32, to local: UInt32) -> UInt32 {
    locked {
      var inbox = inbox(of: local)
      insert(input, into: &inbox)
      return replace(inboxOf: local, with: inbox)
    }
  }

  func add(waitingFor local: UInt32, to other: UInt32) -> UInt32 {
    locked {
      var inbox = inbox(of: local)
      for input in self.inbox(of: other) { insert(input, into: &inbox) }
      return replace(inboxOf: other, with: inbox)
    }
  }

  /// A member for which something else waits.
  func replace(inboxOf local: UInt32, with inbox: [UInt32]) -> UInt32 {
    let seat = locals[Int(local)].seat
    return number(seat: seat, inbox: number(ofInbox: inbox, at: seatMarks[Int(seat)].place))
  }
}
