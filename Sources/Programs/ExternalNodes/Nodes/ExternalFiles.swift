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

  /// The record of a sync is short, so a long one needs no decoding.
  static func isCached(_ record: Record) -> Bool {
    record.label == Hello.current.fileStore.index
      && (record.body.bytes.count > 128 || change(in: record)?.isCached == true)
  }
}

/// The files of a child's node during one step.
struct ExternalFiles {
  /// A change, and the number of the reply's effects that precede it.
  typealias Change = (change: FileChange, after: Int)

  /// Nil if the system has no files.
  var volume: Volume?
  /// Those of step functions. A program has ``pending``.
  private(set) var changes: [Change] = []
  private(set) var pending: PendingChanges?
  private let isBinary: Bool
  /// See ``OperatingSystem/hasHadIOError``.
  private(set) var hasHadIOError: Bool
  /// Whether the program has looked for the address of a host.
  private(set) var hasReadHosts: Bool = false

  /// - Parameter system: Nil unless the node is a program.
  /// - Parameter now: For a binary, the time in nanoseconds since 1970. Other files have no times.
  init(_ volume: consuming Volume?, system: OperatingSystem? = nil, now: Int? = nil) {
    isBinary = now != nil
    self.volume = volume
    self.volume?.now = now
    pending = system?.files
    hasHadIOError = system?.hasHadIOError ?? false
  }

  /// Performs a call, and returns the line that answers it.
  mutating func answer(_ json: JSON, after: Int, _ context: inout Context<External>)
    throws(WireError) -> [UInt8]
  {
    guard after >= changes.last?.after ?? 0 else {
      throw json.error("\"after\" must not decrease during a step")
    }
    guard var files = volume.take() else {
      throw json.error(
        "the system has no files",
        hint: "declare them in the program of '--node': \"files\":true in its hello")
    }
    defer { volume = files }
    let parts = json.parts
    if parts.count > 2, parts[1].isString("/etc/hosts") { hasReadHosts = true }
    var line: [UInt8] = []
    do {
      let own: JSON? = isBinary ? try files.performForKernel(json, &context) : nil
      let result = try own.map { Array($0.bytes) } ?? files.perform(FileCall(json), &context).json
      line.add("{\"result\":", Payload(trusting: result))
    } catch let failure as FileFailure {
      line.add("{\"error\":", name: failure.rawValue)
      if failure == .inputOutput { hasHadIOError = true }
    } catch {
      throw error as? WireError ?? json.error("\(error)")
    }
    let new = files.takeChanges()
    if pending == nil { changes += new.map { ($0, after) } }
    line.add(",\"tickets\":", pending == nil ? new.count : 0)
    if let number = pending?.add(new, isAwaited: parts.first?.isString("store") != true) {
      line.add(",\"waits\":true,\"until\":", number)
    }
    if isBinary, hasHadIOError { line.add(",\"followsIOError\":true") }
    line.add("}")
    return line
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
