/// The addresses of every program.
package enum Layout {
  package static let pageSize: Int = 4_096
  /// Linux maps nothing below this.
  static let start: Int = 0x1_0000
  static let programBase: Int = 0x0500_0000_0000
  static let stackTop: Int = 0x4800_0000_0000
  static let stackSize: Int = 8 << 20
  /// A program can change its mappings below this address. The host's own lie far above it.
  package static let end: Int = 0x5000_0000_0000
  /// The page from which the vDSO reads the clocks.
  package static let clockPage: Int = end + pageSize
  /// No address from here on is valid.
  package static let limit: Int = 1 << 47
}

/// The flags of `open`.
enum OpenFlag {
  static let accessMode: Int = 3
  static let readOnly: Int = 0
  static let writeOnly: Int = 1
  static let readWrite: Int = 2
  static let create: Int = 0x40
  static let exclusive: Int = 0x80
  static let truncate: Int = 0x200
  static let append: Int = 0x400
  static let nonblocking: Int = 0x800
  static let dataSync: Int = 0x1000
  static let direct: Int = 0x4000
  static let folder: Int = 0x1_0000
  static let noFollow: Int = 0x2_0000
  static let closeOnExec: Int = 0x8_0000
  static let pathOnly: Int = 0x20_0000
  static let unnamed: Int = 0x40_0000
}

/// The arguments of calls such as `openat`.
enum PathFlag {
  static let currentFolder: Int = -100
  static let noFollow: Int = 0x100
  static let removeFolder: Int = 0x200
  static let emptyPath: Int = 0x1000
}

/// The access to a page.
package enum Protection {
  package static let read: Int = 1
  package static let write: Int = 2
  package static let execute: Int = 4
  static let all: Int = 7
}

/// The flags of `mmap` and `mremap`.
package enum MapFlag {
  package static let shared: Int = 1
  package static let `private`: Int = 2
  package static let fixed: Int = 0x10
  package static let anonymous: Int = 0x20
  static let lowAddress: Int = 0x40
  package static let noReserve: Int = 0x4000
  static let hugePages: Int = 0x4_0000
  static let noReplace: Int = 0x10_0000
  package static let mayMove: Int = 1
  package static let moveTo: Int = 2
}

/// The events of `poll` and `epoll`.
enum PollEvent {
  static let readable: Int = 0x1 | 0x40
  static let urgent: Int = 0x2
  static let writable: Int = 0x4 | 0x100
  static let error: Int = 0x8
  static let hangUp: Int = 0x10
  static let invalid: Int = 0x20
  static let peerHasEnded: Int = 0x2000
  static let oneShot: Int = 1 << 30
  static let edgeTriggered: Int = 1 << 31
}

/// The flags of `send` and `recv`.
enum MessageFlag {
  static let outOfBand: Int = 0x1
  static let peek: Int = 0x2
  static let truncated: Int = 0x20
  static let dontWait: Int = 0x40
  static let waitForAll: Int = 0x100
  static let errorQueue: Int = 0x2000
  static let noSignal: Int = 0x4000
}

/// The flags of `clone`.
enum CloneFlag {
  static let exitSignal: Int = 0xFF
  static let sharesMemory: Int = 0x100
  static let suspendsParent: Int = 0x4000
  static let thread: Int = 0x1_0000
  static let setsSegment: Int = 0x8_0000
  static let storesIDInParent: Int = 0x10_0000
  static let clearsIDAtExit: Int = 0x20_0000
  static let storesIDInChild: Int = 0x100_0000
  static let namespaces: Int = 0x7E02_0000
}

/// Lengths of time in nanoseconds.
enum Nanoseconds {
  static let microsecond: Int = 1_000
  static let millisecond: Int = 1_000_000
  static let second: Int = 1_000_000_000
}
