import NocturneDiagnostics

/// A module whose operators are built in.
struct StandardModule: Sendable {
  let name: String
  /// The standard modules whose operators it exports too.
  let extends: [String]
  /// Each operator, with the arity of each of its parameters.
  let operators: [(name: String, parameters: [Int])]

  /// - Parameter operators: Entries such as `SelectSeq:01`, with a digit for each parameter.
  private init(_ name: String, extends: [String] = [], _ operators: String) {
    self.name = name
    self.extends = extends
    self.operators = operators.split(whereSeparator: \.isWhitespace).map { entry in
      let colon = entry.lastIndex(of: ":") ?? entry.endIndex
      return (String(entry[..<colon]), entry[colon...].compactMap(\.wholeNumberValue))
    }
  }

  static func named(_ name: String) -> StandardModule? { all.first { $0.name == name } }

  /// Whether a file has most of the operators. It is then a copy of TLC's placeholder for this
  /// module, and not a user's own module of the same name.
  func isDeclared(in file: SourceText) -> Bool {
    let text = file.text
    return 3 * operators.count { text.contains($0.name) } >= 2 * operators.count
  }

  /// The operators of the language itself.
  static let language = StandardModule(
    "",
    #"""
    TRUE FALSE BOOLEAN STRING ~:0 =>:00 <=>:00 /\:00 \/:00 =:00 #:00 \in:00 \notin:00 \subseteq:00
    \cup:00 \cap:00 \:00 SUBSET:0 UNION:0 DOMAIN:0 ':0 UNCHANGED:0 ENABLED:0 \cdot:00 []:0 <>:0
    ~>:00 -+->:00
    """#)

  /// Some of these operators are only declared. Evaluating one is an error that names it.
  static let all = [
    StandardModule(
      "Naturals", #"Nat +:00 -:00 *:00 ^:00 <:00 >:00 <=:00 >=:00 %:00 \div:00 ..:00"#),
    StandardModule("Integers", extends: ["Naturals"], "Int -.:0"),
    StandardModule("Reals", extends: ["Integers"], "Real Infinity /:00"),
    StandardModule(
      "Sequences", #"Seq:0 Len:0 \o:00 Append:00 Head:0 Tail:0 SubSeq:000 SelectSeq:01"#),
    StandardModule("FiniteSets", "IsFiniteSet:0 Cardinality:0"),
    StandardModule(
      "TLC",
      """
      Print:00 PrintT:0 Assert:00 JavaTime TLCGet:0 TLCSet:00 :>:00 @@:00 Permutations:0 SortSeq:02
      RandomElement:0 Any ToString:0 TLCEval:0
      """),
    // The operations on which the built-in community modules rest.
    StandardModule(
      "NocturneKernel",
      "Kernel_Fold:200 Kernel_Elements:0 Kernel_Reverse:0 Kernel_Range:0 Kernel_Function:0"),
    // The part of the built-in module Apalache that TLA+ cannot define.
    StandardModule("NocturneChoices", "Guess:0 Gen:0"),
    StandardModule(
      "Randomization",
      "RandomSubset:00 RandomSetOfSubsets:000 RandomSubsetSet:000 TestRandomSetOfSubsets:000"),
    // TLC implements the following modules in Java. Their TLA+ text is only a placeholder.
    StandardModule(
      "TLCExt",
      """
      AssertEq:00 AssertError:00 TLCGetOrDefault:00 TLCGetAndSet:0200 Trace CounterExample ToTrace:0
      TLCModelValue:0 TLCDefer:0 TLCNoOp:0 PickSuccessor:0 TLCCache:00 TLCFP:0 TLCEvalDefinition:0
      """),
    StandardModule("Toolbox", "_TETrace _TEPosition"),
    StandardModule(
      "Json",
      """
      ToJson:0 ToJsonArray:0 ToJsonObject:0 JsonSerialize:00 JsonDeserialize:0 ndJsonSerialize:00
      ndJsonDeserialize:0
      """),
    StandardModule(
      "IOUtils",
      """
      IOSerialize:000 IODeserialize:00 Serialize:000 Deserialize:00 IOExec:0 IOEnvExec:00
      IOExecTemplate:00 IOEnvExecTemplate:000 IOEnv atoi:0 zeroPadN:00
      """),
    StandardModule("CSV", "CSVWrite:000 CSVWriteRecord:0000 CSVRead:000 CSVRecords:0"),
    StandardModule("GraphViz", "DotDiGraph:011"),
    StandardModule("Statistics", extends: ["Naturals"], "ChiSquare:000"),
    StandardModule(
      "SVG",
      """
      SVGElem:0000 Line:00000 Circle:0000 Rect:00000 Text:0000 Image:000000 Group:00 Svg:00
      SVGDoc:000000 SVGElemToString:0 NodeOfRingNetwork:00000 NodesOfDirectedMultiGraph:000
      PointOnLine:000 SVGSerialize:000
      """),
  ]
}
