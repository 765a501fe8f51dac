import NocturneKit
import NocturneOutcomes

/// The steps that a search has taken, as a tree. It returns to a state by sending a history again.
///
/// A history is named by the index of its last step.
struct InputTree {
  private struct Step {
    /// Nil for a start.
    let parent: Int?
    let node: NodeID
    let fields: [UInt8]
    /// The child's choices and file calls.
    var choices: [(question: [UInt8], answer: [UInt8])] = []
    /// The reply's `do` or `panic`.
    var effects: [UInt8] = []
    /// The identity of the state after the step.
    var key = Fingerprint128(high: 0, low: 0)
  }

  /// The histories that lead to one state, and the steps that were taken from it.
  private struct State {
    var histories: [Int] = []
    var arrivals: UInt64 = 0
    var steps: [Int] = []
    /// The histories that have had a live instance. Some have lost it since.
    var live: [Int] = []
  }

  /// After this many steps, any instance with the right description serves, which saves most
  /// replays. Until then, an incomplete description cannot be mistaken for nondeterminism.
  private static let exactSteps = 5_000
  /// The size of each state's sample of histories.
  private static let maxMerged = 4

  private let conversation: Conversation
  private var steps: [Step] = []
  private var states: [Fingerprint128: State] = [:]
  /// The instances that the child still holds, by their histories.
  private var live: [Int: Int] = [:]
  private var oldestFirst: ArraySlice<Int> = []
  private var longestDescription = 256
  /// The steps by their state and input. A search repeats them with other stores and budgets.
  private var knownSteps: [Fingerprint128: (history: Int, reply: Fingerprint128)] = [:]
  private var replies: [Fingerprint128: Conversation.Reply] = [:]
  private var random = RandomStream(seed: 0, name: "merges", index: 0)
  /// The kinds of abort that a second child has confirmed.
  private var aborts: [String] = []
  /// An estimate of the memory that the tree takes.
  private(set) var bytes = 0
  /// Whether any reply has described a state.
  private(set) var hasDescriptions = false

  init(_ conversation: Conversation) { self.conversation = conversation }

  /// Takes a step from a history, or a start if that is nil. Returns nil after a failure.
  mutating func step(
    from parent: Int?, of node: NodeID, _ fields: [UInt8],
    answer: Question.Responder
  ) -> (history: Int, key: Fingerprint128, reply: Conversation.Reply)? {
    let inputKey = parent.map { Self.key(of: fields, in: steps[$0].key) }
    if trustsDescriptions, let known = inputKey.flatMap({ knownSteps[$0] }),
      let reply = replies[known.reply]
    {
      conversation.log = []
      return (known.history, steps[known.history].key, reply)
    }
    let parent = parent.map { substitute(for: $0) }
    var step = Step(parent: parent, node: node, fields: fields)
    guard let instance = takeInstance(at: parent) else { return nil }
    let reply = conversation.call(instance, fields, describes: true) {
      question throws(WireError) in
      step.choices.append((question.bytes, try answer(question)))
      return step.choices[step.choices.count - 1].answer
    }
    guard let reply else {
      // A node gets no input after its panic, so the history needs no place in the tree.
      return confirmAbort(in: step).map { (steps.count, key(of: $0, after: step), $0) }
    }
    step.effects = reply.effectBytes
    hasDescriptions = hasDescriptions || reply.state != nil
    step.key = key(of: reply, after: step)
    let history = steps.count
    steps.append(step)
    bytes += 400 + fields.capacity + step.effects.count
    if let parent { states[steps[parent].key]?.steps.append(history) }
    Self.sample(history, in: &states[step.key, default: State()], &random)
    longestDescription = max(longestDescription, reply.state?.bytes.count ?? .max)
    let isUnchanged = trustsDescriptions && parent.map { steps[$0].key } == step.key
    let reached = isUnchanged ? parent ?? history : history
    keep(instance, at: reached)
    if let inputKey, step.choices.isEmpty, conversation.log.isEmpty {
      let replyKey = Self.key(of: step.effects + [reply.readsClock ? 1 : 0], in: step.key)
      if replies[replyKey] == nil { bytes += 1_000 + 3 * reply.line.count }
      knownSteps[inputKey] = (reached, replyKey)
      replies[replyKey] = reply
    }
    return (reached, step.key, reply)
  }

  private static func key(of bytes: [UInt8], in state: Fingerprint128) -> Fingerprint128 {
    Fingerprint.hash128([state.high, state.low].canonicalBytes + bytes)
  }

  private var trustsDescriptions: Bool { steps.count > Self.exactSteps }

  /// Returns a history of the same state that has a live instance, if there is one.
  private mutating func substitute(for history: Int) -> Int {
    guard trustsDescriptions else { return history }
    while let other = states[steps[history].key]?.live.popLast() {
      if live[other] != nil { return other }
    }
    return history
  }

  /// Repeats a step in which the child has aborted, in a new child. Returns a panic if that aborts
  /// too. Otherwise no trace would show the abort, so the conversation fails.
  private mutating func confirmAbort(in step: Step) -> Conversation.Reply? {
    guard let first = conversation.failure, let abort = conversation.abort,
      conversation.replaceChild()
    else { return nil }
    live = [:]
    if !aborts.contains(abort.signature) {
      guard let instance = takeInstance(at: step.parent) else { return nil }
      guard repeatStep(step, at: instance, describes: false) == nil else {
        conversation.fail(first)
        return nil
      }
      guard conversation.replaceChild() else { return nil }
      aborts.append(abort.signature)
    }
    return Conversation.Reply(abort: abort)
  }

  /// Sends an input that does not change the instance.
  mutating func ask(at history: Int, _ fields: [UInt8]) -> Conversation.Reply? {
    let history = substitute(for: history)
    guard let instance = takeInstance(at: history) else { return nil }
    defer { keep(instance, at: history) }
    return conversation.call(instance, fields)
  }

  /// Hashes the state's description, or its history if the child gave no description.
  private func key(of reply: Conversation.Reply, after step: Step) -> Fingerprint128 {
    var writer = CanonicalWriter()
    writer.encode(step.node)
    writer.encode(reply.panic != nil)
    if let state = reply.state {
      writer.put(raw: Array(state.bytes))
    } else if reply.panic == nil {
      for word in step.parent.map({ [steps[$0].key.high, steps[$0].key.low] }) ?? [] {
        writer.put(word)
      }
      writer.encode(step.choices.map(\.answer))
      writer.put(raw: step.fields)
    }
    return Fingerprint.hash128(writer.bytes)
  }

  private mutating func keep(_ instance: Int, at history: Int) {
    live[history] = instance
    oldestFirst.append(history)
    states[steps[history].key]?.live.append(history)
    // The length of a description stands for the memory of an instance.
    while live.count > max(256, (4 << 20) / longestDescription), let oldest = oldestFirst.popFirst()
    {
      if let dropped = live.removeValue(forKey: oldest) { conversation.drop(dropped) }
    }
  }

  private func path(to history: Int?) -> [Int] {
    history.map { Array(sequence(first: $0) { steps[$0].parent }).reversed() } ?? []
  }

  /// Returns an instance with this history. Removes one from `live`, or else replays the history.
  private mutating func takeInstance(at history: Int?) -> Int? {
    if let history, let instance = live.removeValue(forKey: history) { return instance }
    let instance = conversation.makeInstance()
    for step in path(to: history).map({ steps[$0] }) {
      guard let (reply, hasSameChoices) = repeatStep(step, at: instance, describes: false) else {
        return nil
      }
      if hasSameChoices, reply.effectBytes == step.effects { continue }
      conversation.fail(
        ChildFailure(
          .nondeterministic,
          "your program is not deterministic: it replied differently to the same inputs"
            + (trustsDescriptions ? ", or its state description omits something" : ""),
          input: Self.line(step), step.effects, reply.effectBytes))
      return nil
    }
    return instance
  }

  private func repeatStep(_ step: Step, at instance: Int, describes: Bool) -> (
    reply: Conversation.Reply, hasSameChoices: Bool
  )? {
    var choices = step.choices[...]
    var isSame = true
    let reply = conversation.call(instance, step.fields, describes: describes) { question in
      let earlier = choices.popFirst()
      isSame = isSame && earlier?.question == question.bytes
      return (isSame ? earlier?.answer : nil) ?? question.anyAnswer
    }
    return reply.map { ($0, isSame && choices.isEmpty) }
  }

  private static func line(_ step: Step) -> [UInt8] { [0x7B] + step.fields.dropFirst() + [0x7D] }

  /// Tests that merged histories behave alike, and fails the conversation if they do not.
  ///
  /// Suppose that histories A and B are merged. A trial replays A, and takes a step that the search
  /// took after B. It then goes on by the rule of `MergeSampling`.
  ///
  /// - Parameter shouldStop: Ends the test early.
  /// - Returns: The number of trials that agreed.
  mutating func testMerges(maxExchanges: Int, shouldStop: () -> Bool) -> Int {
    // An instance may have taken steps that its history leaves out.
    for instance in live.values.sorted() { conversation.drop(instance) }
    live = [:]
    var trials: [(history: Int, step: Int)] = []
    for (_, state) in states.sorted(by: { $0.key < $1.key }) {
      for history in state.histories {
        trials += state.steps.filter { steps[$0].parent != history }.map { (history, $0) }
      }
    }
    random.shuffle(&trials)
    let end = conversation.exchangeCount + maxExchanges
    for (number, (history, first)) in trials.enumerated() {
      guard conversation.exchangeCount < end, !shouldStop(),
        let instance = takeInstance(at: history)
      else { return number }
      var taken = path(to: history)
      var next = first as Int?
      for _ in 0..<MergeSampling.trialLength {
        guard let index = next.take() else { break }
        guard !shouldStop(), matchesSearch(index, at: instance, after: taken) else { return number }
        taken.append(index)
        let key = steps[index].key
        next = MergeSampling.nextStep(among: states[key]?.steps ?? [], &random) { [steps] in
          steps[$0].key != key
        }
      }
      conversation.drop(instance)
    }
    return trials.count
  }

  /// Takes one of the search's steps at an instance with another history, and compares the results.
  private func matchesSearch(_ index: Int, at instance: Int, after taken: [Int]) -> Bool {
    let step = steps[index]
    guard let (reply, hasSameChoices) = repeatStep(step, at: instance, describes: true) else {
      return false
    }
    let isSameState = key(of: reply, after: step) == step.key
    if hasSameChoices, isSameState, reply.effectBytes == step.effects { return true }
    var failure = ChildFailure(
      .invalid,
      "your program's state description omits something: two states with one description behave differently",
      input: Self.line(step), step.effects, reply.effectBytes)
    if reply.effectBytes == step.effects {
      failure.details.append(hasSameChoices ? "the next states differ" : "the choices differ")
    }
    for (name, history) in [("first", path(to: step.parent)), ("second", taken)] {
      failure.details += ["the inputs before the \(name) reply:"]
      failure.details += history.map { "  " + excerpt(Self.line(steps[$0])) }
    }
    conversation.fail(failure)
    return false
  }

  /// Keeps a uniform sample of the histories that reach a state (reservoir sampling).
  private static func sample(_ history: Int, in state: inout State, _ random: inout RandomStream) {
    state.arrivals += 1
    if state.histories.count < maxMerged { return state.histories.append(history) }
    let place = Int(random.randomBelow(state.arrivals))
    if place < maxMerged { state.histories[place] = history }
  }
}
