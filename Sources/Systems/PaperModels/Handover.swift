public import ModelChecking
import TemporalLogic

/// A subscriber's switch from reading a session's history to receiving its live blocks.
///
/// As published, it reads the history and then subscribes, so it can miss a block and halt the
/// system. The repaired subscriber subscribes first, buffers live blocks, drops duplicates, and
/// fetches missing blocks with their certificates.
///
/// A port of `Handover.tla`. Claims NOC-040 and NOC-041; flaw FN-16 (see `Guides/Claims.md`).
///
/// - Source: The Nocturne paper, invariant S3.
public struct Handover: CompiledModel {
  /// The subscriber's algorithm. `noDrop` is `repaired` with a planted bug: it keeps duplicates.
  public enum Variant: String, CaseIterable, Sendable {
    case published, repaired, noDrop
  }

  /// The faults of the network and of the history sources. By default there are none.
  public struct FaultAssumptions: Hashable, Sendable {
    /// Whether live blocks arrive in order.
    public var isFifo = true
    /// Whether a history source may forge a block in its answer.
    public var hasByzantineSources = false
    /// The maximum numbers of lost and of duplicated live blocks, each from 0 to 2.
    public var (losses, duplicates) = (0, 0)

    public init() {}
  }

  /// The number of blocks to commit, from 1 to 6.
  public let blocks: Int
  public let variant: Variant
  public let environment: FaultAssumptions
  public let fairness: [ActionFairness]

  public init(blocks: Int, variant: Variant, environment: FaultAssumptions = FaultAssumptions()) {
    precondition((1...6).contains(blocks), "\(blocks) blocks")
    let budgets = [environment.losses, environment.duplicates]
    precondition(budgets.allSatisfy { (0...2).contains($0) }, "\(environment)")
    (self.blocks, self.variant, self.environment) = (blocks, variant, environment)
    fairness = [
      ActionID.subscribe, ActionID.readHistory, ActionID.deliverLive, ActionID.receive,
      ActionID.deliver, ActionID.honestFetch,
    ].map { ActionFairness(.weak("WF \(ActionID.names[$0])"), actions: [$0]) }
  }

  enum ActionID {
    // `HonestFetch` is a fetch that returns new blocks. Unlike `Fetch`, it has weak fairness.
    static let names = [
      "Commit", "Lose", "Duplicate", "Subscribe", "ReadHistory", "DeliverLive", "Receive", "Fetch",
      "HonestFetch", "Deliver",
    ]
    static let (commit, lose, duplicate, subscribe, readHistory) = (0, 1, 2, 3, 4)
    static let (deliverLive, receive, fetch, honestFetch, deliver) = (5, 6, 7, 8, 9)
  }

  enum SubscriberPhase {
    static let names = ["new", "read", "holding", "live"]
    static let (new, read, holding, live): (UInt32, UInt32, UInt32, UInt32) = (0, 1, 2, 3)
  }

  enum StateBitLayout {
    static let head = BitField(0, from: 0, bits: 3)
    static let pc = BitField(0, from: 3, bits: 2)
    static let halted = BitField(0, from: 5, bits: 1)
    static let losses = BitField(0, from: 6, bits: 2)
    static let duplicates = BitField(0, from: 8, bits: 2)
    /// The bit set of buffered blocks.
    static let held = BitField(0, from: 10, bits: 6)
    /// The blocks in transit: 3 bits each, oldest lowest; 0 means no block.
    static let q = BitField(1, from: 0, bits: 30)
    /// The accepted blocks, in words 2 and 3. Each has a 3-bit number and a forgery flag.
    static let got = BitField(2, from: 0, bits: 4)
    static let gotCount = BitField(0, from: 16, bits: 5)
  }

  public var width: Int { 4 }
  public var actions: [String] { ActionID.names }
  public var mayTerminate: Bool { true }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(ActionID.commit, copying: [0, 0, 0, 0].span) {
      $0[StateBitLayout.losses] = UInt32(environment.losses)
      $0[StateBitLayout.duplicates] = UInt32(environment.duplicates)
    }
  }

  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let pc = row[StateBitLayout.pc]
    let queue = BlockQueue(word: row[StateBitLayout.q])
    if row[StateBitLayout.head] < blocks {
      let isSubscribed = pc == SubscriberPhase.live || pc == SubscriberPhase.holding
      buffer.emit(ActionID.commit, copying: row) {
        $0[StateBitLayout.head] += 1
        if isSubscribed {
          $0[StateBitLayout.q] = queue.appending(row[StateBitLayout.head] + 1).word
        }
      }
    }
    appendNetworkFaultSteps(of: row, queue, to: &buffer)
    if pc == (variant == .published ? SubscriberPhase.read : SubscriberPhase.new) {
      buffer.emit(ActionID.subscribe, copying: row) {
        $0[StateBitLayout.pc] =
          variant == .published ? SubscriberPhase.live : SubscriberPhase.holding
      }
    }
    if variant == .published {
      if pc == SubscriberPhase.new { appendReadHistorySteps(of: row, to: &buffer) }
      if pc == SubscriberPhase.live, row[StateBitLayout.halted] == 0 {
        appendLiveDeliverySteps(of: row, queue, to: &buffer)
      }
    } else if pc == SubscriberPhase.holding || pc == SubscriberPhase.live {
      for index in deliverableIndices(queue) {
        buffer.emit(ActionID.receive, copying: row) {
          $0[StateBitLayout.q] = queue.removing(index).word
          $0[StateBitLayout.held] |= 1 &<< (queue[index] - 1)
        }
      }
      appendFetchBlockSteps(of: row, to: &buffer)
      if pc == SubscriberPhase.live { appendBufferedDeliverySteps(of: row, to: &buffer) }
    }
  }

  private func appendNetworkFaultSteps(
    of row: Span<UInt32>, _ queue: BlockQueue, to buffer: inout SuccessorBuffer
  ) {
    for index in 0..<queue.count where row[StateBitLayout.losses] > 0 {
      buffer.emit(ActionID.lose, copying: row) {
        $0[StateBitLayout.q] = queue.removing(index).word
        $0[StateBitLayout.losses] -= 1
      }
    }
    for index in 0..<queue.count where row[StateBitLayout.duplicates] > 0 {
      buffer.emit(ActionID.duplicate, copying: row) {
        $0[StateBitLayout.q] = queue.appending(queue[index]).word
        $0[StateBitLayout.duplicates] -= 1
      }
    }
  }

  private func deliverableIndices(_ queue: BlockQueue) -> Range<Int> {
    0..<(environment.isFifo ? min(queue.count, 1) : queue.count)
  }

  // MARK: The subscriber as the paper describes it

  private func appendReadHistorySteps(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let head = Int(row[StateBitLayout.head])
    // `forged` is the number of the forged block, or 0 for an honest answer.
    for forged in 0...(environment.hasByzantineSources ? head : 0) {
      buffer.emit(ActionID.readHistory, copying: row) {
        for block in 0..<head {
          AcceptedBlock(block + 1, isForged: block + 1 == forged).append(toState: &$0)
        }
        $0[StateBitLayout.pc] = SubscriberPhase.read
      }
    }
  }

  private func appendLiveDeliverySteps(
    of row: Span<UInt32>, _ queue: BlockQueue, to buffer: inout SuccessorBuffer
  ) {
    let last = AcceptedBlock.lastBlockNumber(inState: row)
    for index in deliverableIndices(queue) {
      let block = AcceptedBlock(Int(queue[index]))
      buffer.emit(ActionID.deliverLive, copying: row) {
        $0[StateBitLayout.q] = queue.removing(index).word
        if block.previous == last {
          block.append(toState: &$0)
        } else {
          $0[StateBitLayout.halted] = 1
        }
      }
    }
  }

  // MARK: The repaired subscriber

  /// Fetches the blocks after the last accepted one, from a source that may lag behind.
  private func appendFetchBlockSteps(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let (first, head) = (Int(row[StateBitLayout.gotCount]), Int(row[StateBitLayout.head]))
    if first > head { return }
    for end in first...head where end > first || row[StateBitLayout.pc] == SubscriberPhase.holding {
      buffer.emit(end > first ? ActionID.honestFetch : ActionID.fetch, copying: row) {
        for block in first..<end { AcceptedBlock(block + 1).append(toState: &$0) }
        $0[StateBitLayout.pc] = SubscriberPhase.live
      }
      // Each forged answer is rejected. These stuttering steps keep the counts equal to TLC's.
      if environment.hasByzantineSources {
        for _ in first..<end { buffer.emit(ActionID.fetch, copying: row) { _ in } }
      }
    }
  }

  private func appendBufferedDeliverySteps(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let last = AcceptedBlock.lastBlockNumber(inState: row)
    for block in 1...blocks where row[StateBitLayout.held] &>> UInt32(block - 1) & 1 == 1 {
      if block > last + 1 { continue }
      buffer.emit(ActionID.deliver, copying: row) {
        $0[StateBitLayout.held] &= ~(1 &<< UInt32(block - 1))
        if block == last + 1 || variant == .noDrop { AcceptedBlock(block).append(toState: &$0) }
      }
    }
  }
}
