import Glibc
import Synchronization

/// The stacks of the latest `throw`s, because an error's stack is gone when it is caught.
enum ThrownErrors {
  private typealias Handler = @convention(c) (UnsafeRawPointer) -> Void
  private typealias Backtrace = @convention(c) (UnsafeMutablePointer<Int>?, CInt) -> CInt

  private static let maxCount: Int = 64
  private static let maxDepth: Int = 12
  private static let recent: Mutex<[(error: Int, stack: [Int])]> = Mutex([])
  /// Glibc's module hides it.
  private static let backtrace: Backtrace? = loaded("backtrace")

  /// Uses the runtime's hook for debuggers and tests.
  static func watch() {
    let install: (@convention(c) (Handler) -> Void)? = loaded("_swift_setWillThrowHandler")
    install? { ThrownErrors.note(Int(bitPattern: $0)) }
  }

  private static func note(_ error: Int) {
    let stack: [Int] = [Int](unsafeUninitializedCapacity: maxDepth) { buffer, count in
      count = Int(backtrace?(buffer.baseAddress, CInt(maxDepth)) ?? 0)
    }
    recent.withLock { recent in
      if recent.count == maxCount { recent.removeFirst() }
      recent.append((error, stack))
    }
  }

  /// The return addresses at each `throw` of this error, the latest first.
  static func stacks(of error: any Error) -> [[Int]] {
    let box: Int = unsafeBitCast(error as any Error, to: Int.self)
    return recent.withLock { $0.filter { $0.error == box }.map(\.stack).reversed() }
  }
}

/// A function of a loaded library that no module declares.
func loaded<Function>(_ name: String) -> Function? {
  dlsym(dlopen(nil, RTLD_NOW), name).map { unsafeBitCast($0, to: Function.self) }
}
