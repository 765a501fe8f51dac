import NocturneDeterminism
import NocturneDiagnostics

/// Parses a module and its imports, in SANY's order.
///
/// The order matters because TLC sorts strings by the first appearance of their text. TLC first
/// reads the identifiers of all files. Then it reads the string literals, those of imports first.
struct ModuleLoader {
  static let maxModules = 200

  /// A module and the names of its imports. A built-in module has no file.
  private struct Node {
    var name: String
    var file: Int?
    var extends: [Name]
    var instances: [Name]
  }

  private(set) var files: [(module: Module, parser: Parser)] = []
  /// The indices of the files, each after those that it imports.
  private(set) var dependenciesFirst: [Int] = []
  private(set) var words: [String] = []
  private(set) var warnings: [Diagnostic] = []
  private var knownWords = OrderedMap<String, Bool>()
  private var nodes: [Node] = []

  mutating func load(_ root: SourceText, find: (String) -> SourceText?) throws(SpecError) {
    meet(["STRING", "FALSE", "TRUE", "BOOLEAN"])
    try parse(root)
    while let name = firstMissing(\.extends) ?? firstMissing(\.instances) {
      try load(name, find: find)
    }
    var done: [Int] = []
    try sort(0, path: [], done: &done)
    dependenciesFirst = done.compactMap { nodes[$0].file }
    for file in dependenciesFirst { meet(files[file].parser.strings) }
  }

  private mutating func load(_ name: Name, find: (String) -> SourceText?) throws(SpecError) {
    let identifiers = Self.standardIdentifiers(of: name.text)
    func names(_ texts: [String]) -> [Name] { texts.map { Name(text: $0, span: name.span) } }
    let own = find(name.text)
    if let standard = StandardModule.named(name.text), own.map(standard.isDeclared) ?? true {
      if let own {
        var warning = error(
          at: name,
          "\(own.name) is ignored: TLC implements this module in Java, and it is built in here",
          hint: "if the file is your own module, give it another name"
        ).diagnostics[0]
        warning.severity = .warning
        warnings.append(warning)
      }
      meet(identifiers + standard.operators.map(\.name))
      let imports = identifiers.filter { StandardModule.named($0) != nil }
      nodes.append(
        Node(name: name.text, extends: names(standard.extends), instances: names(imports)))
      return
    }
    guard files.count < Self.maxModules else {
      throw error(at: name, "there are more than \(Self.maxModules) modules", hint: "merge some")
    }
    meet(identifiers)
    // As in TLC, further modules may follow the root module in its file.
    let root = files[0].parser
    let rest = root.tokens[root.tokens.count - 1].range.lowerBound
    if let source = own {
      try parse(source)
    } else if let start = Lexer.header(in: root.source, from: rest, named: name.text) {
      try parse(root.source, from: start)
    } else if let source = EmbeddedModule.source(of: name.text) {
      try parse(source, isEmbedded: true)
    } else {
      let similar = DidYouMean.closestSpelling(to: name.text, among: StandardModule.all.map(\.name))
      throw error(
        at: name, "cannot find the module '\(name.text)'",
        hint: (similar.map { "did you mean '\($0)'? Otherwise " } ?? "")
          + "put \(name.text).tla beside the root module, or name its folder with --library")
    }
    let found = files[files.count - 1].module.name
    guard found.text == name.text else {
      throw error(
        at: found, "the file of '\(name.text)' holds the module '\(found.text)'",
        hint: "a module and its file need the same name")
    }
  }

  private mutating func parse(_ source: SourceText, from start: Int = 0, isEmbedded: Bool = false)
    throws(SpecError)
  {
    var parser = Parser(
      source: source, file: files.count, tokens: try Lexer.module(in: source, from: start))
    let module = try parser.module()
    if !isEmbedded { meet(parser.tokens.filter { $0.kind != .string }.map(\.text)) }
    nodes.append(
      Node(
        name: module.name.text, file: files.count, extends: module.extends,
        instances: parser.imports.filter { !parser.submodules.contains($0.text) }))
    files.append((module, parser))
  }

  /// If the root has the name of a built-in module, an import of that name finds the built-in one.
  private func node(named name: Name) -> Int? {
    let isStandard = StandardModule.named(name.text) != nil
    return nodes.firstIndex { $0.name == name.text && ($0.file != 0 || !isStandard) }
  }

  /// The first import of this kind that is not loaded, in a depth-first search from the root.
  private func firstMissing(_ imports: (Node) -> [Name]) -> Name? {
    var isVisited = nodes.map { _ in false }
    var stack = [0]
    while let index = stack.popLast() {
      guard !isVisited[index] else { continue }
      isVisited[index] = true
      let missing = imports(nodes[index]).first { name in
        node(named: name) == nil && !files.contains { $0.parser.submodules.contains(name.text) }
      }
      if let missing { return missing }
      stack += (nodes[index].extends + nodes[index].instances).compactMap(node).reversed()
    }
    return nil
  }

  private func sort(_ index: Int, path: [Int], done: inout [Int]) throws(SpecError) {
    let path = path + [index]
    for name in nodes[index].extends + nodes[index].instances {
      guard let next = node(named: name), !done.contains(next) else { continue }
      guard !path.contains(next) else {
        let cycle = (path.drop { $0 != next } + [next]).map { nodes[$0].name }
        throw error(
          at: name, "the imports form a cycle: \(cycle.joined(separator: ", "))",
          hint: "move what the modules share into a new module")
      }
      try sort(next, path: path, done: &done)
    }
    done.append(index)
  }

  private mutating func meet(_ newWords: [String]) {
    for word in newWords where knownWords[word] == nil {
      knownWords[word] = true
      words.append(word)
    }
  }

  private func error(at name: Name, _ message: String, hint: String) -> SpecError {
    let source = files[name.span.file].parser.source
    return SpecError(in: source, at: name.span.range, .module, message, hint: hint)
  }

  /// The identifiers that TLC meets in its own text of a standard module, imports included.
  /// With `EXTENDS TLC`, for example, `"a"` sorts before `"b"` and after `"x"`.
  private static func standardIdentifiers(of module: String) -> [String] {
    let text =
      switch module {
      case "Naturals": "Nat a b n 0"
      case "Integers": "Int a 0"
      case "Reals": "Real a b m Infinity i r"
      case "Sequences":
        "Naturals Seq S n Nat 1 Len s t i Append e Head Tail SubSeq m SelectSeq Test F 0"
      case "FiniteSets": "Naturals Sequences IsFiniteSet S seq Seq s n 1 Len Cardinality CS T x"
      case "TLC":
        """
        Naturals Sequences FiniteSets Print out val PrintT Assert v JavaTime n Nat TLCGet i TLCSet d
        e x f g Permutations S w SortSeq s Op Perm p Len j RandomElement Any ToString a b TLCEval
        """
      case "Bags":
        """
        IsABag B n Nat BagToSet SetToBag S e BagIn EmptyBag B1 B2 d Sum f DSum elt BagUnion SubBag
        RemoveFromDom x y Combine BagSet i Biggest Range r s RSB BB BagOfAll F BagCardinality
        CopiesIn
        """
      default: ""
      }
    return text.spaceSeparated
  }
}
