import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

/// How the simulator runs and inspects the nodes of one type.
///
/// Create it where the node type is known. The compiler then specialises the few functions that
/// move messages and effects, which makes a simple step three times as fast.
public struct NodeDriver<N: Node>: Sendable {
  /// Returns the message that a Byzantine node sends for `wanted`, perhaps with new signatures; nil
  /// if the node cannot forge it. `overheard` has what other nodes have sent to Byzantine nodes.
  package typealias MessageInjector =
    @Sendable (
      _ wanted: Envelope<N.S>, _ overheard: [Envelope<N.S>], _ context: inout Context<N.S>
    ) -> N.S.Message?

  /// Signs the Byzantine messages that a schedule injects; nil if injection is unsupported.
  package var messageInjector: MessageInjector?
  /// Computes the state changes of a step. If set, trace entries include these changes.
  public var diffStates: (@Sendable (_ before: N, _ after: N) -> [StateChange])?
  /// Lists the parts of a node or a message. If set, trace entries include states and messages.
  public var describe: (@Sendable (Any) -> [ValuePart])?
  /// Encodes a node's final state for the trace digest; nil to encode the whole state.
  public var digestState: (@Sendable (N, inout CanonicalWriter) -> Void)?

  @usableFromInline
  typealias Function<Argument> = @Sendable (SimulatedNodes<N>, Argument, Simulator) -> Void

  @usableFromInline let step: Function<EventQueue.Entry>
  @usableFromInline let performDeferred: Function<(index: Int, work: DeferredStep)>
  @usableFromInline let checkDeferred: Function<Int>

  @inlinable
  public init() {
    step = { $0.runStep($1, $2) }
    performDeferred = { $0.completeStep($1.index, $1.work, $2) }
    checkDeferred = { $0.passFacts(ofDeferred: $1, $2) }
  }
}
