import NocturneKit

/// The value that one slot decides.
@Canonical
public struct Batch<S: PBFTSystem>: Canonical {
  public static var commandLimit: Int { 4_096 }

  public var slot: UInt64
  /// The primary's clock in microseconds; 0 in a null batch.
  public var time: UInt64
  public var epoch: UInt32
  /// Strictly ascending by hash, so the primary cannot choose the order.
  public var commands: [S.Command]

  public init(slot: UInt64, time: UInt64, epoch: UInt32, commands: [S.Command]) {
    self.slot = slot
    self.time = time
    self.epoch = epoch
    self.commands = commands
  }

  /// The no-op that fills a gap after a view change.
  static func null(slot: UInt64, epoch: UInt32) -> Batch {
    Batch(slot: slot, time: 0, epoch: epoch, commands: [])
  }

  /// Whether the batch is so large that a retransmission first sends only its digest.
  var isLarge: Bool { commands.count > 16 || commands.contains { $0.isLarge } }

  /// The hashes of the commands; nil if they are not strictly ascending.
  package func commandHashesIfSorted(_ crypto: inout some CryptoVerifier & ~Copyable) -> [Digest]? {
    var hashes: [Digest] = []
    hashes.reserveCapacity(commands.count)
    for command in commands {
      let hash = command.digest(&crypto)
      if let last = hashes.last, last >= hash { return nil }
      hashes.append(hash)
    }
    return hashes
  }

  func validate() throws(InvalidValue) {
    guard commands.count <= Self.commandLimit else {
      throw InvalidValue("a batch of \(commands.count) commands")
    }
    guard !commands.isEmpty || time == 0 else { throw InvalidValue("a null batch with a time") }
  }
}

/// Identifies a batch by its slot and digest.
@Canonical
public struct BatchID: Hashable, Canonical {
  public var slot: UInt64
  public var batch: Digest
}
