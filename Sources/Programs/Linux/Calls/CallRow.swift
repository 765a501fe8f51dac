/// The meaning of a system call's argument, by which it is decoded and shown.
enum ArgumentKind {
  /// A number of 32 bits, such as a descriptor.
  case int
  /// 32 bits that are shown in hexadecimal.
  case flags
  /// 32 bits that are shown in octal.
  case mode
  /// A number of 64 bits.
  case long
  case size
  case address
  /// The address of a string.
  case text
  /// The address of the bytes that the call takes. The next argument is their number.
  case input
  /// The address of the bytes that the call gives. Its result is their number.
  case output
  /// The address of a `sockaddr`. The next argument is its size.
  case socketAddress

  func decode(_ register: Int) -> Int {
    switch self {
    case .int, .flags, .mode: register.asInt32
    case .long: register
    case .size, .address, .text, .input, .output, .socketAddress: register.bounded
    }
  }
}

/// One row of the ``CallTable``: a system call, its function, and what it omits.
struct CallRow {
  enum Coverage: Equatable {
    case whole
    /// The text says what it refuses, or what it does otherwise than Linux.
    case omits(String)
    /// It has no effect, and the text says why no program can tell.
    case harmless(String)
    /// It always fails, for lack of this thing.
    case lacks(String, Errno)
  }

  let call: SystemCall
  let arguments: [ArgumentKind]
  private(set) var coverage: Coverage = .whole
  private let body: (Kernel, Call) throws -> Int

  func perform(_ kernel: Kernel, _ call: Call) throws -> Int {
    try body(kernel, call.decoded(as: arguments))
  }

  func omits(_ text: String) -> Self { with(.omits(text)) }

  func isHarmless(_ reason: String) -> Self { with(.harmless(reason)) }

  private func with(_ coverage: Coverage) -> Self {
    var row: Self = self
    row.coverage = coverage
    return row
  }

  /// The rows of calls that fail, as they can on Linux.
  static func lacking(
    _ thing: String, _ error: Errno, isRoutine: Bool = false, _ all: SystemCall...
  )
    -> [Self]
  {
    all.map { call in
      Self(call: call, arguments: [], coverage: .lacks(thing, error)) { kernel, _ in
        throw kernel.lack("\(thing) (\(call.name))", error, isRoutine: isRoutine)
      }
    }
  }
}

// A row for each number of arguments, so that the compiler compares their kinds with the function.
extension CallRow {
  typealias Kind = ArgumentKind

  init(_ call: SystemCall, _ function: @escaping (Kernel) -> () throws -> Int) {
    self.init(call: call, arguments: []) { kernel, _ in try function(kernel)() }
  }

  init(_ call: SystemCall, _ function: @escaping (Kernel) -> (Int) throws -> Int, _ a: Kind) {
    self.init(call: call, arguments: [a]) { try function($0)($1[0]) }
  }

  init(
    _ call: SystemCall, _ function: @escaping (Kernel) -> (Int, Int) throws -> Int, _ a: Kind,
    _ b: Kind
  ) { self.init(call: call, arguments: [a, b]) { try function($0)($1[0], $1[1]) } }

  init(
    _ call: SystemCall, _ function: @escaping (Kernel) -> (Int, Int, Int) throws -> Int, _ a: Kind,
    _ b: Kind, _ c: Kind
  ) { self.init(call: call, arguments: [a, b, c]) { try function($0)($1[0], $1[1], $1[2]) } }

  init(
    _ call: SystemCall, _ function: @escaping (Kernel) -> (Int, Int, Int, Int) throws -> Int,
    _ a: Kind, _ b: Kind, _ c: Kind, _ d: Kind
  ) {
    self.init(call: call, arguments: [a, b, c, d]) { try function($0)($1[0], $1[1], $1[2], $1[3]) }
  }

  init(
    _ call: SystemCall, _ function: @escaping (Kernel) -> (Int, Int, Int, Int, Int) throws -> Int,
    _ a: Kind, _ b: Kind, _ c: Kind, _ d: Kind, _ e: Kind
  ) {
    self.init(call: call, arguments: [a, b, c, d, e]) {
      try function($0)($1[0], $1[1], $1[2], $1[3], $1[4])
    }
  }

  init(
    _ call: SystemCall,
    _ function: @escaping (Kernel) -> (Int, Int, Int, Int, Int, Int) throws -> Int, _ a: Kind,
    _ b: Kind, _ c: Kind, _ d: Kind, _ e: Kind, _ f: Kind
  ) {
    self.init(call: call, arguments: [a, b, c, d, e, f]) {
      try function($0)($1[0], $1[1], $1[2], $1[3], $1[4], $1[5])
    }
  }
}
