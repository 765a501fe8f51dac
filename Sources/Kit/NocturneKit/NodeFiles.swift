import NocturneDeterminism
import NocturneFiles
import NocturneMachine
import NocturneScenarios

/// A system whose nodes have files. Its schema must call `addFiles()`.
public protocol SystemWithFiles: System {
  /// The timer with which a `WriteBarrier` repeats a write.
  static var retryTimer: Timer { get }
  static func record(for change: FileChange) -> Record
  /// Nil for the records of other stores.
  static func change(in record: Record) -> FileChange?
}

extension SystemWithFiles {
  public static func isFileChange(_ record: Record) -> Bool { change(in: record) != nil }
  public static func isCached(_ record: Record) -> Bool { change(in: record)?.isCached == true }
}

/// A node's files. Each change holds back the node's later effects, as a system call would.
///
/// ```swift
/// mutating func step(_ input: Input<Voting>, _ context: inout Context<Voting>) {
///   if files.beginStep(input, &context) { return }
///   defer { files.endStep(&context) }
///   do {
///     let file = try files.open("vote", [.write, .create], &context)
///     // A full disk may take only some of the bytes.
///     guard try files.perform(.write(file, [value]), &context) == .done else { return }
///     try files.perform(.sync(file), &context)
///     context.send(.vote(value), to: leader)
///   } catch { context.log("no vote: \(error)") }
/// }
/// ```
@Canonical
public struct NodeFiles<S: SystemWithFiles>: Canonical {
  private var volume: Volume
  private var barrier = WriteBarrier<S>()

  /// Creates empty files. `store` is the position of `files` among the node's stores.
  public init(_ model: FaultModel, store: StoreID = StoreID(0)) {
    volume = Volume(model, store: store)
  }

  /// Call this first in each step. Returns true if the input concerns only the files.
  public mutating func beginStep(_ input: Input<S>, _ context: inout Context<S>) -> Bool {
    if barrier.beginStep(input, retryTimer: S.retryTimer, &context) { return true }
    if case .start(let durable) = input {
      volume.mount(durable.compactMap(S.change), &context)
      volume.writeChanges(through: &barrier, &context)
    }
    return false
  }

  /// Call this last in each step that ``beginStep(_:_:)`` has left to the node.
  public mutating func endStep(_ context: inout Context<S>) { barrier.endStep(&context) }

  @discardableResult
  public mutating func perform(_ call: FileCall, _ context: inout Context<S>) throws(FileFailure)
    -> FileResult
  {
    defer { volume.writeChanges(through: &barrier, &context) }
    return try volume.perform(call, &context)
  }

  /// Opens a file or a folder, and returns its descriptor.
  public mutating func open(
    _ path: String, _ flags: [FileCall.OpenFlag], _ context: inout Context<S>
  ) throws(FileFailure) -> Int {
    guard case .number(let descriptor) = try perform(.open(path, flags), &context) else {
      preconditionFailure("'open' gives a number")
    }
    return descriptor
  }
}

extension CrashKinds {
  package init(_ model: FaultModel) {
    self.init(
      hasProcessCrashes: model.storage.contains(.processCrash),
      hasPowerLoss: model.storage.contains(.powerLoss))
  }
}

extension Volume {
  package init(_ model: FaultModel, store: StoreID) {
    self.init(
      store: store, crashKinds: CrashKinds(model), model.fileSystem == .posix ? .posix : .ext4)
  }

  package mutating func writeChanges<S: SystemWithFiles>(
    through barrier: inout WriteBarrier<S>, _ context: inout Context<S>
  ) {
    for change in takeChanges() { barrier.write(S.record(for: change), to: store, &context) }
  }
}
