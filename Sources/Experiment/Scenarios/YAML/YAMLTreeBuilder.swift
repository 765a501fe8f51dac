import NocturneDiagnostics

/// Builds a YAML tree from parser events, without recursion, and enforces the size limits.
struct YAMLTreeBuilder {
  /// A sequence or mapping that is not closed yet.
  private struct OpenCollection {
    var node: YAMLNode
    var items: [YAMLNode] = []
    var entries: [YAMLEntry] = []
    /// The keys so far. They are compared as bytes, without Unicode normalisation.
    var keys: Set<[UInt8]> = []
    /// The key whose value comes next.
    var key: YAMLNode?
    /// Whether to drop the current entry, because its key is a duplicate or not a scalar.
    var isRefused = false
    var isMapping: Bool { if case .mapping = node.content { true } else { false } }
  }

  private let source: SourceText
  private var stack: [OpenCollection] = []
  private var count = 0
  /// The finished tree.
  private(set) var root: YAMLNode?
  private(set) var errors: [Diagnostic] = []
  /// Whether a fatal error has ended parsing.
  private(set) var hasFatalError = false

  init(source: SourceText) { self.source = source }

  private mutating func reportError(
    _ code: ScenarioDiagnostic, at node: YAMLNode, _ message: String, hint: String? = nil,
    isFatal: Bool = false
  ) {
    guard !hasFatalError else { return }
    errors.append(
      Diagnostic(in: source, at: node.location.range, code: code, message: message, hint: hint))
    hasFatalError = isFatal || errors.count >= ParseContext.maxDiagnostics
  }

  private mutating func countNodeAndCheckLimit(_ node: YAMLNode) {
    count += 1
    if count > YAMLLimits.nodes {
      reportError(
        .tooLarge, at: node, "the file has more than \(YAMLLimits.nodes) values",
        hint: "at most \(YAMLLimits.nodes): 'sweep:' makes many cases from few lines", isFatal: true
      )
    }
  }

  /// Adds a scalar, or a sequence or mapping that is complete.
  mutating func addCompletedNode(_ node: YAMLNode) {
    if case .scalar = node.content { countNodeAndCheckLimit(node) }
    guard var top = stack.popLast() else {
      root = node
      return
    }
    if !top.isMapping {
      top.items.append(node)
    } else if let key = top.key {
      var node = node
      // libfyaml gives no location for an empty value, so use the key's location.
      if node.isNull, node.location.range.isEmpty { node.location = key.location }
      if !top.isRefused {
        top.entries.append(YAMLEntry(key: key.text ?? "", location: key.location, value: node))
      }
      top.key = nil
    } else if let text = node.text {
      if top.keys.count >= YAMLLimits.keys {
        reportError(
          .tooLarge, at: node, "a mapping has more than \(YAMLLimits.keys) keys",
          hint: "at most \(YAMLLimits.keys)", isFatal: true)
      }
      top.isRefused = !top.keys.insert(Array(text.utf8)).inserted
      if top.isRefused {
        reportError(
          .duplicateKey, at: node, "'\(text.prefix(60))' is given twice",
          hint: "keep one of the two")
      }
      top.key = node
    } else {
      reportError(.keyNotText, at: node, "a key must be a text, not \(node.noun)")
      top.key = node
      top.isRefused = true
    }
    stack.append(top)
  }

  /// Begins a sequence or mapping.
  mutating func beginCollection(_ node: YAMLNode) {
    countNodeAndCheckLimit(node)
    if stack.count >= YAMLLimits.depth {
      reportError(
        .tooDeep, at: node, "values are nested more than \(YAMLLimits.depth) levels deep",
        hint: "no field needs more than ten levels; perhaps a bracket is not closed", isFatal: true)
    }
    stack.append(OpenCollection(node: node))
  }

  /// Ends the innermost sequence or mapping.
  mutating func endCollection(at end: Int) {
    guard let top = stack.popLast() else { return }
    var node = top.node
    node.content = top.isMapping ? .mapping(top.entries) : .sequence(top.items)
    let start = node.location.range.lowerBound
    node.location.range = start..<max(start, end)
    addCompletedNode(node)
  }
}
