import NocturneDeterminism

/// A token of a module or a configuration.
struct Token: Sendable {
  enum Kind: Equatable, Sendable {
    case identifier
    /// A reserved word.
    case keyword
    /// An operator symbol or punctuation. A line of `-` or `=` has the text `----` or `====`.
    case symbol
    /// Nil if the number has a fraction or does not fit in 32 bits.
    case number(Int?)
    case string
    /// The number of a proof step, such as `<1>2.`.
    case step
    /// The end of the text, or of an item in a bulleted list.
    case end
  }

  var kind: Kind
  /// The canonical spelling, or the value of a string.
  var text: String
  var range: Range<Int>
  /// The column, from 1. Tabs stop every 8 columns, as in SANY.
  var column: Int

  /// The text of a keyword or a symbol; else empty.
  var mark: String { kind == .keyword || kind == .symbol ? text : "" }
  var isWord: Bool { kind == .identifier || kind == .keyword }

  /// The canonical spelling of each reserved word.
  static let keywords = spellings(
    """
    ACTION ASSUME AXIOM BY CASE CHOOSE CONSTANT DEF DEFINE DOMAIN ELSE ENABLED EXCEPT EXTENDS HAVE HIDE IF
    IN INSTANCE LAMBDA LET LOCAL MODULE NEW OBVIOUS OMITTED ONLY OTHER PICK PROOF PROVE QED
    RECURSIVE STATE SUBSET SUFFICES TAKE TEMPORAL THEN THEOREM UNCHANGED UNION USE VARIABLE WITH
    WITNESS
    """.spaceSeparated,
    synonyms: """
      ASSUME ASSUMPTION ; CONSTANT CONSTANTS ; DEF DEFS ; VARIABLE VARIABLES ;
      THEOREM LEMMA PROPOSITION COROLLARY
      """)

  /// The spellings of symbols by their first byte, the longest first.
  static let symbols: [[(bytes: [UInt8], text: String)]] = {
    let punctuation = #"( ) [ ] ]_ { } << >> >>_ , : :: . ! @ == <- -> |-> \A \E \AA \EE"#
    let table = spellings(
      punctuation.spaceSeparated + OperatorSymbol.all.keys, synonyms: synonyms)
    var symbols = [[(bytes: [UInt8], text: String)]](repeating: [], count: 256)
    for entry in table {
      symbols[Int(Array(entry.key.utf8)[0])].append((Array(entry.key.utf8), entry.value))
    }
    return symbols.map { $0.sorted { $0.bytes.count > $1.bytes.count } }
  }()

  /// Groups of spellings, each with the canonical one first.
  private static let synonyms = #"""
    ~ \lnot \neg ¬ ; [] □ ; <> ◇ ; /\ \land ∧ ; \/ \lor ∨ ; <=> \equiv ≡ ⇔ ; # /= ≠ ; => ⇒ ;
    <= =< \leq ≤ ; >= \geq ≥ ; \X \times × ; \cap \intersect ∩ ; \cup \union ∪ ; \o \circ ∘ ;
    (+) \oplus ⊕ ; (-) \ominus ⊖ ; (.) \odot ⊙ ; (/) \oslash ⊘ ; (\X) \otimes ⊗ ; \approx ≈ ;
    := ≔ ; \asymp ≍ ; \bigcirc ◯ ; ::= ⩴ ; \bullet ● ; \cdot ⋅ ; \cong ≅ ; \div ÷ ; \doteq ≐ ;
    .. ‥ ; ... … ; !! ‼ ; \gg ≫ ; \ll ≪ ; \in ∈ ; \notin ∉ ; =| ⫤ ; ~> ↝ ⇝ ; -| ⊣ ; -+-> ⇸ ⥅ ;
    \prec ≺ ; \preceq ⪯ ; \propto ∝ ; ?? ⁇ ; |= ⊨ ; |- ⊢ ; \sim ∼ ; \simeq ≃ ; \sqcap ⊓ ;
    \sqcup ⊔ ; \sqsubset ⊏ ; \sqsubseteq ⊑ ; \sqsupset ⊐ ; \sqsupseteq ⊒ ; \star ⋆ ; \subset ⊂ ;
    \subseteq ⊆ ; \succ ≻ ; \succeq ⪰ ; \supset ⊃ ; \supseteq ⊇ ; \uplus ⊎ ; || ‖ ; \wr ≀ ; ^+ ⁺ ;
    == ≜ ; <- ← ; -> → ; |-> ↦ ; :: ∷ ; << ⟨ ; >> ⟩ ; >>_ ⟩_ ; \A \forall ∀ ; \E \exists ∃ ;
    \AA ∀∀ ; \EE ∃∃ ; Nat ℕ ; Int ℤ ; Real ℝ
    """#

  private static func spellings(_ canonical: [String], synonyms: String)
    -> OrderedMap<String, String>
  {
    var table = OrderedMap<String, String>()
    for word in canonical { table[word] = word }
    for group in synonyms.split(separator: ";").map(\.spaceSeparated) {
      for word in group.dropFirst() { table[word] = group[0] }
    }
    return table
  }
}

extension StringProtocol {
  /// The parts between white space.
  var spaceSeparated: [String] { split(whereSeparator: \.isWhitespace).map { String($0) } }
}
