extension Handover {
  /// The live blocks in transit to the subscriber, 3 bits each.
  struct BlockQueue {
    let word: UInt32

    var count: Int { (34 - word.leadingZeroBitCount) / 3 }

    subscript(index: Int) -> UInt32 { word &>> UInt32(3 * index) & 7 }

    func appending(_ block: UInt32) -> BlockQueue {
      precondition(count < 10, "a link with more than ten blocks")
      return BlockQueue(word: word | block &<< UInt32(3 * count))
    }

    func removing(_ index: Int) -> BlockQueue {
      let below: UInt32 = 1 &<< UInt32(3 * index) - 1
      return BlockQueue(word: word & below | word &>> 3 & ~below)
    }
  }

  /// A block that the subscriber has accepted. A negative number denotes a forgery.
  struct AcceptedBlock: Equatable {
    let number: Int

    init(_ block: Int, isForged: Bool = false) { number = isForged ? -block : block }

    /// The number of the parent block.
    var previous: Int { number > 0 ? number - 1 : number + 1 }

    private static func bitFieldOfBlock(_ index: Int) -> BitField { StateBitLayout.got[index % 8] }

    func append(toState row: inout MutableSpan<UInt32>) {
      let index = Int(row[StateBitLayout.gotCount])
      precondition(index < 16, "more than sixteen blocks were taken")
      let code = UInt32(number > 0 ? number : -number | 8)
      Self.bitFieldOfBlock(index).write(code, into: &row[2 + index / 8])
      row[StateBitLayout.gotCount] += 1
    }

    /// Reads the accepted block at `index`, counted from 0.
    init(at index: Int, of row: Span<UInt32>) {
      let code = Int(Self.bitFieldOfBlock(index).read(row[2 + index / 8]))
      self.init(code & 7, isForged: code & 8 != 0)
    }

    /// The number of the last accepted block; 0 if there is none.
    static func lastBlockNumber(inState row: Span<UInt32>) -> Int {
      let count = Int(row[StateBitLayout.gotCount])
      return count == 0 ? 0 : AcceptedBlock(at: count - 1, of: row).number
    }

    /// The numbers of all accepted blocks, in order.
    static func decodeBlockNumbers(fromState row: Span<UInt32>) -> [Int] {
      (0..<Int(row[StateBitLayout.gotCount])).map { AcceptedBlock(at: $0, of: row).number }
    }
  }
}
