import NocturneDiagnostics
import Synchronization

/// The compiled expressions of a specification. They change only in `Specification.init`.
///
/// All state of an evaluation is in registers: first the variables, then the primed variables, then
/// one for each bound name. A binder restores its register when it is done, so recursion needs no
/// frames.
final class Program: @unchecked Sendable {
  // Sendable is unchecked, because all writes happen before another thread can read.
  struct RecursiveOperator {
    /// The register of the first parameter. The others follow.
    var parameters: Int
    var body: Node?
  }

  let sources: [SourceText]
  let configurationSource: SourceText
  let limits: EvaluationLimits
  let store: ValueStore
  /// See ``Workspace/rankedLimit``.
  var rankedLimit = UInt32.max
  var variables: [Name] = []
  /// The name of each register; empty for those that users do not see.
  var registerNames: [String] = []
  var details: [NodeDetail] = []
  var recursiveOperators: [RecursiveOperator] = []
  var caches: [ResultCache.Plan] = []
  var unsupportedMessages: [(message: String, hint: String?)] = []
  /// The register that holds `TLCGet("level")`; nil if no formula reads it.
  var depthRegister: Int32?
  var setsRegisters = false
  /// The seed of the samples; nil if a search tries every outcome of a draw.
  var sampleSeed: UInt64?
  /// The register that makes the samples of each walk and step differ; nil if no formula samples.
  var saltRegister: Int?
  /// The parts, in the order of their registers, and the first of these.
  var parts: [Part] = []
  var firstPart: Int = 0
  /// The register that holds a value while a cache is asked whether it is in a set.
  var memberRegister: Int?
  /// The registers of `TLCGet` and `TLCSet`. Their keys and values are pinned.
  let userRegisters = Mutex<[(key: Value, value: Value)]>([])
  /// The places at which an `EXCEPT` has met a key outside the domain, each with one such key.
  let missingKeys = Mutex<[(span: SourceSpan, key: String)]>([])
  private var nodes = Arena<Node.Fields>()
  private var operands = Arena<Node>()
  private var keys = Arena<Int32>()

  init(_ sources: [SourceText], configuration: SourceText, _ limits: EvaluationLimits) {
    self.sources = sources
    configurationSource = configuration
    self.limits = limits
    store = ValueStore(limits)
  }

  deinit {
    nodes.free()
    operands.free()
    keys.free()
  }

  subscript(node: Node) -> NodeDetail { details[Int(node.fields.detail)] }

  func add(_ fields: Node.Fields, _ children: [Node], _ detail: NodeDetail) -> Node {
    var fields = fields
    fields.operands = operands.add(children)
    fields.detail = Int32(details.count)
    details.append(detail)
    return Node(nodes.add([fields]))
  }

  /// Adds two caches with this key, for values and for fork counts. Returns the first one's index.
  func addCaches(key: [Int32], cost: Int) -> Int {
    caches += repeatElement((key: keys.add(key), cost: cost), count: 2)
    return caches.count - 2
  }

  func addRegister(_ name: String) -> Int {
    registerNames.append(name)
    return registerNames.count - 1
  }

  func source(of span: SourceSpan) -> SourceText {
    span.file == Configuration.file ? configurationSource : sources[span.file]
  }

  /// The source text of a span, on one line.
  func text(at span: SourceSpan) -> String {
    String(decoding: source(of: span).bytes[span.range], as: UTF8.self)
      .split(whereSeparator: \.isNewline)
      .flatMap { $0.split(separator: "\\*", omittingEmptySubsequences: false).prefix(1) }
      .flatMap { $0.split(whereSeparator: \.isWhitespace) }.joined(separator: " ")
  }

  func diagnostic(
    _ message: String, at span: SourceSpan, _ code: SpecDiagnostic, _ severity: Severity = .error,
    hint: String? = nil
  ) -> Diagnostic {
    Diagnostic(
      in: source(of: span), at: span.range, code: code, severity: severity, message: message,
      hint: hint)
  }
}

/// Memory for elements that never move, and are freed together.
private struct Arena<Element> {
  private var blocks: [RawArray<Element>] = []
  private var used = 0

  mutating func add(_ elements: [Element]) -> RawArray<Element> {
    if blocks.last.map({ used + elements.count > $0.count }) ?? true {
      blocks.append(RawArray(capacity: max(1024, elements.count)))
      used = 0
    }
    let part = blocks[blocks.count - 1].part(from: used, count: elements.count)
    for index in elements.indices { part[index] = elements[index] }
    used += elements.count
    return part
  }

  func free() { for block in blocks { block.free() } }
}

/// The address of the calling thread's stack pointer, roughly. Stacks grow downwards.
@inline(__always)
func stackAddress() -> Int {
  var marker: UInt8 = 0
  // Safe: the pointer is not dereferenced.
  return unsafe withUnsafeMutablePointer(to: &marker) { Int(bitPattern: $0) }
}
