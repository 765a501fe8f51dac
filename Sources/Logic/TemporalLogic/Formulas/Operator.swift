/// An operator of linear temporal logic with past.
///
/// - Source: Manna and Pnueli, *The Temporal Logic of Reactive and Concurrent Systems* (1992),
///   chapter 3; for finite words De Giacomo and Vardi, *Linear Temporal Logic and Linear Dynamic
///   Logic on Finite Traces* (IJCAI 2013).
package enum Operator: UInt8, CaseIterable, Sendable {
  case `true`, `false`
  /// An atomic proposition.
  case atom
  /// The Boolean connectives. `and` and `or` take two or more operands.
  case not, and, or, xor, implies, iff
  /// `X`, `X[!]` and `X[?]`. At the end of a finite word, `strongNext` is false, `weakNext` is
  /// true, and ``WordEvaluator/NextOperatorSemantics`` decides `next`.
  case next, strongNext, weakNext
  /// `F` and `G`. Both include the current position.
  case eventually, always
  /// `p U q`: q eventually holds, and p holds until then. `p W q` is `(p U q) | G p`.
  case until, weakUntil
  /// `p R q`: q holds up to and including the first p, or forever. `p M q` is `(p R q) & F p`.
  case release, strongRelease
  /// `Y` and `Z`. At the first position, `previous` is false and `weakPrevious` is true.
  case previous, weakPrevious
  /// `O` and `H`, the past counterparts of `F` and `G`.
  case once, historically
  /// `p S q`: q held at some time, and p has held since. `p T q` is `!(!p S !q)`.
  case since, triggered

  /// The number of operands; for ``and`` and ``or``, the minimum.
  package var arity: Int {
    switch self {
    case .true, .false, .atom: 0
    case .not, .next, .strongNext, .weakNext, .eventually, .always, .previous, .weakPrevious, .once,
      .historically:
      1
    case .and, .or, .xor, .implies, .iff, .until, .weakUntil, .release, .strongRelease, .since,
      .triggered:
      2
    }
  }

  /// Whether this is a constant, an atom or a Boolean connective.
  package var isBoolean: Bool { rawValue <= Operator.iff.rawValue }

  package var isPast: Bool { rawValue >= Operator.previous.rawValue }

  var isNextOrPrevious: Bool {
    [.next, .strongNext, .weakNext, .previous, .weakPrevious].contains(self)
  }
}
