import NocturneKit

extension External: SystemWithFiles {
  static var retryTimer: Timer { .retryWrite }

  static func record(for change: FileChange) -> Record {
    Record(label: Hello.current.fileStore.index, body: Payload(hexadecimal: change.canonicalBytes))
  }

  static func change(in record: Record) -> FileChange? {
    guard record.label == Hello.current.fileStore.index else { return nil }
    return try? FileChange(canonicalBytes: record.body.json.hexadecimalBytes())
  }
}

/// The files of a child's node during one step.
struct ExternalFiles {
  /// A change, and the number of the reply's effects that precede it.
  typealias Change = (change: FileChange, after: Int)

  /// Nil if the system has no files.
  var volume: Volume?
  private(set) var changes: [Change] = []
  /// The indices of those that are a binary's stores to a mapping, for which nothing waits.
  private(set) var mappedChanges: [Int] = []
  private let isBinary: Bool
  /// For a program, whether earlier changes are still being written. Else nil.
  private let isWriting: Bool?
  /// See ``OperatingSystem/hasHadIOError``.
  private(set) var hasHadIOError: Bool
  /// Whether the program has looked for the address of a host.
  private(set) var hasReadHosts: Bool = false

  /// - Parameter system: Nil unless the node is a program.
  init(_ volume: consuming Volume?, system: OperatingSystem? = nil, isBinary: Bool = false) {
    self.isBinary = isBinary
    self.volume = volume
    isWriting = system?.isWriting
    hasHadIOError = system?.hasHadIOError ?? false
  }

  /// Performs a call, and returns the line that answers it.
  mutating func answer(_ json: JSON, after: Int, _ context: inout Context<External>)
    throws(WireError) -> [UInt8]
  {
    let call = try FileCall(json)
    guard after >= changes.last?.after ?? 0 else {
      throw json.error("\"after\" must not decrease during a step")
    }
    guard var files = volume.take() else {
      throw json.error(
        "the system has no files",
        hint: "declare them in the program of '--node': \"files\":true in its hello")
    }
    if case .open("/etc/hosts", _) = call { hasReadHosts = true }
    var line: [UInt8] = []
    let isStore: Bool = if case .writeMapped = call { isBinary } else { false }
    do throws(FileFailure) {
      let result: FileResult =
        try isStore ? files.performWithoutFaults(call, &context) : files.perform(call, &context)
      line.add("{\"result\":", Payload(trusting: result.json))
    } catch {
      line.add("{\"error\":", name: error.rawValue)
      if error == .inputOutput { hasHadIOError = true }
    }
    let new = files.takeChanges()
    volume = files
    if isStore {
      mappedChanges += changes.count..<changes.count + new.count
    }
    changes += new.map { ($0, after) }
    line.add(",\"tickets\":", isWriting == nil ? new.count : 0)
    if let isWriting, isWriting || changes.count > mappedChanges.count {
      line.add(",\"waits\":true")
    }
    if isBinary, hasHadIOError { line.add(",\"followsIOError\":true") }
    line.add("}")
    return line
  }
}

extension Volume {
  /// A store to a mapping cannot fail. Only its sync can.
  fileprivate mutating func performWithoutFaults(
    _ call: FileCall, _ context: inout Context<External>
  )
    throws(FileFailure) -> FileResult
  {
    var scratch: Context<External> = ExternalReplica.scratchContext(for: context.me)
    scratch.logLines = context.logLines
    defer { context.logLines = scratch.logLines }
    return try perform(call, &scratch)
  }
}

extension RunExport {
  /// One folder for each node, which stands for its `/`.
  static let files = RunExport("files", about: "", includesByzantine: true) { nodes, _ in
    var all: [(path: String, bytes: [UInt8])] = []
    for node in nodes {
      guard let program = (node.state as? ExternalNode)?.program else { continue }
      guard let files = program.files(durable: node.records as? [External.Record] ?? []) else {
        return .unavailable(
          reason: "a node has more than 1 GiB of files", hint: "take an earlier step")
      }
      all += files
    }
    return .files(all)
  }
}
