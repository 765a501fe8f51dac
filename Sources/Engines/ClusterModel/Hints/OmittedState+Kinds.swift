public import Determinism

// The kinds of state that a search with hints may omit.
extension OmittedState {
  /// The signers and signatures of a verified certificate. Only the certified content matters.
  @inlinable public static var certificateSignatures: OmittedState { OmittedState(rawValue: 1) }
  /// Retransmission state. Omitted when no retransmission timer can fire.
  @inlinable public static var retransmissionState: OmittedState { OmittedState(rawValue: 2) }
  /// Recovery state, such as write numbers. Omitted when no node can restart or fall behind.
  @inlinable public static var recoveryState: OmittedState { OmittedState(rawValue: 4) }
  /// Timeout state. Omitted when no timeout can fire.
  @inlinable public static var timeoutState: OmittedState { OmittedState(rawValue: 8) }
}
