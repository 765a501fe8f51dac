/// A range of bytes in one of the files of a specification.
struct SourceSpan: Hashable, Sendable {
  /// An index into ``ModuleSet/sources``.
  var file: Int
  var range: Range<Int>
}

/// An identifier, or the canonical spelling of an operator symbol.
///
/// Synonyms have one spelling: `/\ \/ ~ => <=> = # \in \notin \subseteq \cup \cap \ <= >= \o \div
/// \X \cdot ~> -+-> [] <> ' (+) (-) (.) (/) (\X)`. Unary minus is `-.`.
struct Name: Hashable, Sendable {
  var text: String
  var span: SourceSpan
}

/// An expression as it was written. Parentheses and labels leave no node.
///
/// - Source: Lamport, *Specifying Systems* (2002), chapter 15.
struct Expression: Sendable {
  var kind: Kind
  var span: SourceSpan

  indirect enum Kind: Sendable {
    case number(Int)
    case string(String)
    /// A name or an operator symbol with its arguments: `x`, `F(a)`, `a + b`, `x'`, `DOMAIN f`,
    /// `TRUE`, `@`. `instances` holds the `I(a)` and the `J` of `I(a)!J!F(b)`.
    ///
    /// An operator that is passed as an argument, such as `+` in `Fold(+, s)`, has no arguments.
    case apply(Call, instances: [Call])
    /// A bulleted list or a chain of `/\`.
    case and([Expression])
    /// A bulleted list or a chain of `\/`.
    case or([Expression])
    /// `A \X B \X C`.
    case product([Expression])
    case conditional(Expression, then: Expression, else: Expression)
    case cases([(guard: Expression, value: Expression)], other: Expression?)
    /// `LET … IN`. The units are definitions, named instances and `RECURSIVE` declarations.
    case local([Unit], in: Expression)
    case lambda([Name], Expression)
    case forAll([Bound], Expression)
    case exists([Bound], Expression)
    case choose(Bound, Expression)
    /// `{a, b}`.
    case set([Expression])
    /// `{x \in S : p}`.
    case filter(Bound, Expression)
    /// `{e : x \in S}`.
    case map(Expression, [Bound])
    case tuple([Expression])
    /// `[a |-> e]`.
    case record([(field: Name, value: Expression)])
    /// `[a : S]`.
    case recordSet([(field: Name, value: Expression)])
    /// `[x \in S |-> e]`.
    case function([Bound], Expression)
    /// `[S -> T]`.
    case functionSet(Expression, Expression)
    /// `f[a]`. The argument of `f[a, b]` is a tuple, and that of `r.a` is a string.
    case subscripted(Expression, Expression)
    /// `[f EXCEPT ![a].b = e]`. A path has arguments as in `subscripted`.
    case except(Expression, [(path: [Expression], value: Expression)])
    /// `[A]_v`.
    case actionOrStutter(Expression, subscript: Expression)
    /// `<<A>>_v`.
    case actionWithChange(Expression, subscript: Expression)
    /// `WF_v(A)` or `SF_v(A)`.
    case fairness(isStrong: Bool, Expression, subscript: Expression)
    /// `Name!2`.
    case item(Name, Int)
    /// Valid TLA+ that cannot be evaluated, such as `\EE`, `1.5` or `Op!1!2`, with a description.
    case unsupported(String)
  }

  /// A name with its arguments.
  struct Call: Sendable {
    var name: Name
    var arguments: [Expression] = []
  }

  /// `x \in S` or `<<x, y>> \in S`. The parser turns `x, y \in S` into two bounds.
  struct Bound: Sendable {
    var names: [Name]
    var isTuple = false
    /// Nil in an unbounded quantifier or `CHOOSE`.
    var set: Expression?
  }
}
