import NocturneDeterminism
import NocturneDiagnostics
import NocturneShippedSpecs
import Synchronization
import NocturneTLAPlus

/// Parses a module once, and keeps its compiled forms for the next runs with the same constants.
final class SpecCompiler: Sendable {
  /// The exclusive use of a checker by one run or search. `deinit` returns it to the compiler.
  final class Lease {
    let checker: StepChecker
    private let compiled: Compiled
    private let compiler: SpecCompiler

    /// The first `ASSUME` that the constants make false.
    var falseAssumption: Diagnostic? { compiled.falseAssumption }
    /// The user's properties that the steps are not checked against.
    var omissions: [String] { compiled.omissions }

    fileprivate init(_ compiled: Compiled, from compiler: SpecCompiler) {
      checker = compiled.checker
      self.compiled = compiled
      self.compiler = compiler
    }

    deinit { compiler.keep(compiled) }
  }

  // Sendable is unchecked because either the compiler's lock or one lease guards it.
  fileprivate final class Compiled: @unchecked Sendable {
    let key: [UInt8]
    let checker: StepChecker
    let falseAssumption: Diagnostic?
    let omissions: [String]

    init(key: [UInt8], _ checker: StepChecker, falseAssumption: Diagnostic?, omissions: [String]) {
      self.key = key
      self.checker = checker
      self.falseAssumption = falseAssumption
      self.omissions = omissions
    }
  }

  /// What a user's copies replace, and the configurations that the user has edited or written.
  typealias Edits = (original: SpecCompiler, module: String, configurations: [SourceText])

  private typealias Parsed = (modules: ModuleSet, added: AddedProperties)

  /// The size of the interned values at which a checker is dropped, because they only grow.
  private static let maxBytes = 32 << 20
  /// The maximum number of idle checkers.
  private static let maxIdle = 64

  let root: SourceText
  private let find: @Sendable (String) -> SourceText?
  private let edits: Edits?
  private let parsed = Mutex<Result<Parsed, SpecError>?>(nil)
  private let knownOrigins = Mutex<[String]?>(nil)
  /// The idle checkers, oldest first.
  private let idle = Mutex<[Compiled]>([])

  init(_ root: SourceText, find: @escaping @Sendable (String) -> SourceText?, edits: Edits? = nil) {
    self.root = root
    self.edits = edits
    self.find = find
  }

  func lease(for model: SpecModel) throws(SpecError) -> Lease {
    var writer = CanonicalWriter(capacity: 256)
    writer.encode(model.configuration)
    TLAValue.function(model.constants.pairs.map { (.string($0), $1) }).encode(into: &writer)
    let key = writer.bytes
    let known = idle.withLock { idle in
      idle.lastIndex { $0.key == key }.map { idle.remove(at: $0) }
    }
    if let known { return Lease(known, from: self) }
    let source = SourceText(name: "the configuration of the mapping", text: model.configuration)
    let (modules, added) = try parse()
    let (specification, omissions) = try added.compile(
      modules, Configuration(parsing: source), constants: model.constants.pairs)
    let checker = StepChecker(specification)
    let compiled = Compiled(
      key: key, checker,
      falseAssumption: try checker.checkAssumptions(constants: model.constants.pairs),
      omissions: omissions)
    return Lease(compiled, from: self)
  }

  /// The files of the module and its imports, and the user's configurations.
  var files: [SourceText] {
    ((try? parse())?.modules.givenTexts ?? [root]) + (edits?.configurations ?? [])
  }

  /// See ``SpecResult/texts``.
  var texts: [String] {
    knownOrigins.withLock { known in
      let origins = known ?? SpecLibrary.origins(of: files)
      known = origins
      return origins
    }
  }

  private func parse() throws(SpecError) -> Parsed {
    try parsed.withLock { parsed in
      let result = parsed ?? Result { () throws(SpecError) in try parseFiles() }
      parsed = result
      return result
    }.get()
  }

  private func parseFiles() throws(SpecError) -> Parsed {
    let modules = try ModuleSet(root: root, find: find)
    guard let edits else { return (modules, AddedProperties()) }
    let added = try AddedProperties(
      modules, original: edits.original.parse().modules, configurations: edits.configurations,
      originals: SpecLibrary.configurations(of: edits.module))
    return (modules, added)
  }

  private func keep(_ compiled: Compiled) {
    guard compiled.checker.specification.valueBytes < Self.maxBytes else { return }
    idle.withLock { idle in
      if idle.count == Self.maxIdle { idle.removeFirst() }
      idle.append(compiled)
    }
  }
}

extension TLAValue {
  /// Encodes the tree as written. Equal bytes mean equal values, but equal values can have
  /// different bytes.
  fileprivate func encode(into writer: inout CanonicalWriter) {
    let (tag, text, parts): (UInt8, String, [TLAValue]) =
      switch self {
      case .bool(let value): (0, "\(value)", [])
      case .int(let value): (1, "\(value)", [])
      case .string(let value): (2, value, [])
      case .model(let name): (3, name, [])
      case .set(let elements): (4, "", elements)
      case .tuple(let elements): (5, "", elements)
      case .function(let pairs): (6, "", pairs.flatMap { [$0.key, $0.value] })
      }
    writer.put(tag)
    writer.encode(text)
    writer.encode(parts.count)
    for part in parts { part.encode(into: &writer) }
  }
}
