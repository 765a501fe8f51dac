/// The level of a formula.
///
/// - Source: Lamport, *Specifying Systems* (2002), §17.2.
enum Level: UInt8, Comparable {
  case constant, state, action, temporal

  @inline(__always) static func < (left: Level, right: Level) -> Bool {
    left.rawValue < right.rawValue
  }
}

/// An operation of a compiled expression. Where it matters, the comment lists the operands.
enum Operation: UInt8 {
  case literal
  /// Reads the register `index`.
  case register
  /// Evaluates a constant operand once, and keeps it in the register `index`.
  case once
  /// Reads the ``Part`` in the register `index`. The operand gives the error if there is none.
  case part
  /// Caches its operand's results in the table `index`.
  case cached
  /// Calls the recursive operator `index`.
  case call
  /// Marks its only operand as the action `index`. ``NodeDetail/uses`` has the arguments.
  case action
  /// Fails with the message `index`.
  case unsupported
  /// A choice such as `Guess(S)`: its value if it has only one, all values that it can have, and
  /// all elements that they can have. A search for successors tries each of these.
  case draw
  /// The draws of random walks: a key, a size or a count and a mean size, and a set.
  case randomSubset, randomSubsets

  case and, or, not, implies, equivalent, equal, member, less, lessOrEqual
  /// Condition, then-branch, else-branch.
  case conditional
  /// Guards and values in turn, then the `OTHER` value if there is one.
  case cases
  /// A `guards` node and a disjunction. A search tries only the disjuncts whose bits are set.
  case select
  /// An integer with a bit for each operand that is true or has no value.
  case guards
  /// The variables, unprimed.
  case unchanged
  /// With `index` 1, it is evaluated in the next state.
  case enabled

  // These bind the register `index`. The operands are a set and a body.
  case forAll, exists, choose, filter, map, function, selectSequence
  /// Set, body, argument: applies a function without building it.
  case applyBody
  /// Function, path…, value. Binds `@`.
  case except
  /// Sequence, comparison. Binds the registers `index` and `index + 1`.
  case sortSequence
  /// Sequence, join, start. Binds the sum so far to the register `index`, and an item to the next.
  case fold

  case add, subtract, multiply, divide, modulo, power
  case set, union, intersection, difference, flatten, cardinality, isFinite, permutations
  case tuple, apply, domain, mapping, merge
  /// `value` is the set of field names, and the operands are in its order. The same for
  /// `recordSet`.
  case record
  /// The element `index` of a tuple of `value` elements.
  case component
  case length, append, head, tail, concatenate, subsequence, reverse
  /// A set's elements as a sequence, and a function's values as a set.
  case elements, image
  case print, assert, toString
  /// Whether the operand has no value.
  case fails
  /// `TLCGet` and `TLCSet`.
  case getRegister, setRegister

  // These sets can answer `\in` without being enumerated. See ``Node/memberCache``.
  case naturals, integers, strings, anything, sequences
  case range, powerSet, functionSet, recordSet

  case always, eventually
  /// `ENABLED <<A>>_v`, `<<A>>_v`. With `index` 1, it is strong fairness.
  case fairness
}

/// An expression in which every definition is expanded and every name is a register.
///
/// Its ``Program`` owns the memory. Nodes do not change after they are built.
@safe
struct Node {
  struct Fields {
    var operation: Operation
    var level = Level.constant
    /// Whether it is a set that should not be enumerated to answer `\in`.
    var isSymbolic = false
    /// Whether TLC can satisfy the formula in several ways, each of which counts as a successor.
    var forks = false
    var index: Int32 = 0
    var value = Value.unset
    /// An index into ``Program/details``.
    var detail: Int32 = 0
    var operands = RawArray<Node>()
  }

  private let pointer: UnsafeMutablePointer<Fields>

  /// Safe: the program keeps `storage` for as long as any of its nodes is used.
  init(_ storage: RawArray<Fields>) { unsafe pointer = storage.address(of: 0) }

  /// Safe: see `init`.
  @inline(__always) var fields: Fields { unsafe pointer.pointee }

  @inline(__always) var operation: Operation { fields.operation }
  @inline(__always) var level: Level { fields.level }
  @inline(__always) var index: Int { Int(fields.index) }
  @inline(__always) var value: Value { fields.value }
  @inline(__always) var operands: RawArray<Node> { fields.operands }
  @inline(__always) subscript(operand: Int) -> Node { fields.operands[operand] }

  /// Whether it is `[A]_v` or `<<A>>_v`. The operands are the action and the test of `v`.
  @inline(__always) var isSubscripted: Bool {
    index == 1 && (operation == .or || operation == .and)
  }

  /// For a symbolic set, the table that caches which values are its elements.
  @inline(__always) var memberCache: Int? { index < 0 ? ~index : nil }

  /// The node without its cache.
  @inline(__always) var uncached: Node {
    operation == .cached || operation == .once ? self[0] : self
  }

  /// The node for a name. A name has one value in all its uses, so a search must not choose again.
  var withoutChoice: Node { uncached.operation == .draw ? uncached[0] : self }
}

/// The details of a node that only the compiler and the error messages need.
struct NodeDetail {
  /// A use of a definition.
  struct Use {
    var name: String
    /// Nil for an argument that is an operator, or that the definition does not use.
    var arguments: [Node?]
  }

  var span: SourceSpan
  /// The registers on which the result depends, in ascending order.
  var reads: [Int32] = []
  /// An estimate of the time for one evaluation, in operations.
  var cost = 1
  var depth = 1
  /// Whether it prints, samples, or uses `TLCGet` or `TLCSet`. Such a node cannot be cached.
  var hasEffects = false
  /// Whether it may meet an `EXCEPT`, whose missing key gives a warning.
  var mayWarn: Bool = false
  /// Whether an unrolled formula contains `action` nodes. A cache would skip them.
  var hasActions: Bool = false
  /// Whether it is a literal that stands for a bound name.
  var isName: Bool = false
  /// The definitions that expand to this node, outermost first.
  var uses: [Use] = []

  /// Whether nobody can tell if it was evaluated.
  var isSilent: Bool { !hasEffects && !mayWarn }
}
