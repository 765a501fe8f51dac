import NocturneKit
import Testing

private enum Notebook: SystemWithFiles {
  @Canonical @Labelled
  enum Record: Labelled {
    case file(FileChange)
  }

  typealias Message = NoTimerOrRecord
  typealias Fact = NoTimerOrRecord

  static let retryTimer = NoTimerOrRecord()
  static func record(for change: FileChange) -> Record { .file(change) }
  static func change(in record: Record) -> FileChange? {
    if case .file(let change) = record { change } else { nil }
  }

  /// Creates a file, and then emits a fact. If the file exists, it does nothing.
  @Canonical
  struct Writer: Node {
    var files = NodeFiles<Notebook>(.crash)

    mutating func step(_ input: Input<Notebook>, _ context: inout Context<Notebook>) {
      if files.beginStep(input, &context) { return }
      defer { files.endStep(&context) }
      guard let file = try? files.open("note", [.create, .exclusive], &context),
        (try? files.perform(.sync(file), &context)) != nil
      else { return }
      context.observe(NoTimerOrRecord())
    }
  }
}

@Suite("Files of Swift nodes")
struct NodeFilesTests {
  @Test("A fact waits for the calls before it, and a restart finds the file")
  func waits() throws {
    var node = Notebook.Writer()
    var restarted = Notebook.Writer()
    var records = [Notebook.Record]()
    var effects = node.effects(of: .start(durable: []))
    while effects.count == 1, case .write(let record, _, let ticket) = effects[0] {
      records.append(record)
      node = try Notebook.Writer(canonicalBytes: node.canonicalBytes)
      effects = node.effects(of: .stored(ticket))
    }
    #expect(records.count == 2 && effects == [.observe(NoTimerOrRecord(), .latch)])
    #expect(restarted.effects(of: .start(durable: records)) == [])
  }
}
