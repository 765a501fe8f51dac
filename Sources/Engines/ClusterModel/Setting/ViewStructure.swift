import NocturneMachine

/// The views of a protocol, for `ClusterBounds.views` and `ClusterSetting.stabilises`.
///
/// It is optional. Without it, the checker reads the `view` of each message and timer: it
/// withholds messages of views beyond the bound, and timers of the last view.
public struct ViewStructure<N: Node>: Sendable {
  let view: @Sendable (N) -> UInt32?
  let resendTimers: [UInt8]

  /// - Parameters:
  ///   - view: The current view of a node; nil for a node without views, such as a client.
  ///   - resendTimers: The labels of the timers that only resend messages. After GST they fire
  ///     in the last view too.
  package init(view: @escaping @Sendable (N) -> UInt32?, resendTimers: [UInt8] = []) {
    self.view = view
    self.resendTimers = resendTimers
  }

  /// Adapts the structure to a node type that wraps `N`.
  package func adaptedToWrapper<Outer: Node>(_ inner: @escaping @Sendable (Outer) -> N)
    -> ViewStructure<Outer>
  {
    .init(view: { [view] in view(inner($0)) }, resendTimers: resendTimers)
  }
}
