/// Something that has arrived at a node.
public enum Input<Message: Sendable>: Sendable {
  /// The sender is the one on the link, which proves no authorship.
  case message(Message, from: Int)
  case request(Request)
}

/// A client's request. Answer it with ``Node/reply(to:with:)`` or ``Node/fail(_:isCertain:)``.
public struct Request: Codable, Hashable, Sendable {
  /// The clients have the numbers after those of the replicas.
  public let client: Int
  /// It is unique in a run. A client that gets no answer sends the same number again.
  public let number: Int
  public let operation: Operation

  private enum CodingKeys: String, CodingKey {
    case client, operation
    case number = "request"
  }

  /// An operation on a register, or on the register with some key.
  public struct Operation: Codable, Hashable, Sendable {
    /// The kinds of operation, each with the reply that it expects.
    public enum Kind: String, Codable, Sendable {
      /// The value; nil before the first write.
      case read
      /// Nothing.
      case write
      /// Whether the value was as expected, and has been replaced.
      case compareAndSet = "cas"
    }

    public let kind: Kind
    /// Nil for a single register.
    public let key: String?
    /// Nil for a read.
    public let value: Int?
    public let expected: Int?

    private enum CodingKeys: String, CodingKey {
      case key, value, expected
      case kind = "op"
    }
  }
}

/// A write to a store has failed. A restart may find its record all the same.
public struct StoreError: Error {}
