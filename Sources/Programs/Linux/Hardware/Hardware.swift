/// The reason why a thread has stopped running.
package enum Stop {
  case call
  case fault(SignalInfo)
  /// It has run the one instruction that was asked for.
  case stepped
  /// It has come into a loop that changes nothing.
  case spins
  /// It has gone round that loop once more.
  case stillSpins
  /// The engine will wait no longer for its next call.
  case hangs
}

/// The memory of a process, and the processor on which its threads take turns.
///
/// The kernel chooses all addresses, and has checked each range that it passes.
package protocol AddressSpace: AnyObject {
  func read(_ count: Int, at address: Int) throws(Errno) -> Bytes
  func write(_ bytes: Bytes, at address: Int) throws(Errno)
  /// Writes even to a page of code. Returns false if there is none.
  func overwrite(_ bytes: Bytes, at address: Int) -> Bool
  /// Replaces whatever was in the region's range.
  func map(_ region: Region) throws(Errno)
  func unmap(_ range: Range<Int>)
  func protect(_ range: Range<Int>, as protection: Int) throws(Errno)
  /// Moves or resizes a mapping.
  func move(_ old: Range<Int>, to new: Range<Int>) throws(Errno)
  /// Forgets the changes of private pages. Shared ones can become zeros too.
  func discard(_ range: Range<Int>, evenIfShared: Bool)
  /// The pages of a range that have ever been used. Only a debugger may ask.
  func usedPages(in range: Range<Int>) -> [Int]
  /// Runs a thread until it stops. No system call of it is performed.
  ///
  /// - Parameter isInterrupted: Is asked now and then. If it is true, the result is `stepped`.
  func run(_ context: ThreadContext, isOneStep: Bool, isInterrupted: () -> Bool) -> Stop
  /// Makes the `vectors` of all threads current, and lets the caller change them.
  func saveVectors()
  /// The memory of a child of `fork`.
  func copy() throws(Errno) -> any AddressSpace
  func end()
}

/// A file of the host that a process can map.
package protocol HostFile: AnyObject {
  var size: Int { get }
  func read(_ count: Int, at offset: Int) -> Bytes
}

/// A file that exists only in the host's memory.
package protocol MemoryFile: HostFile {
  func write(_ bytes: Bytes, at offset: Int)
  func resize(to size: Int)
}

/// All that the kernel needs from the real machine.
package protocol Hardware: AnyObject {
  /// The words at ``Layout/clockPage``, which all processes share.
  subscript(clockWord index: Int) -> Int { get set }
  /// The vDSO's functions with their names.
  var clockFunctions: [(name: String, code: Bytes)] { get }
  func makeAddressSpace() throws(Errno) -> any AddressSpace
  func makeMemoryFile() throws(Errno) -> any MemoryFile

  /// These follow no link at the end of a path.
  func status(ofReal path: String) throws(Errno) -> FileStatus
  func open(real path: String) throws(Errno) -> any HostFile
  func target(ofRealLink path: String) throws(Errno) -> String
  func names(inReal folder: String) throws(Errno) -> [String]
}

/// The kernel's side of the wire protocol.
package protocol EngineChannel: AnyObject {
  /// Writes a line, which has no line break, and returns the next one.
  func exchange(_ line: Bytes) -> Bytes
  func log(_ bytes: Bytes)
  /// Ends the node with all its processes.
  func end() -> Never
}

/// A function in a thread's stack.
package struct StackFrame: Equatable {
  /// The place in each function of a recursion that has used up its stack.
  package static let overflow: String = "stack overflow"

  package let function: String
  /// The place in the function, such as `+0x1c`.
  package let place: String

  package init(function: String, place: String) {
    self.function = function
    self.place = place
  }
}

/// Looks into a program. Nothing that it does changes a run, unless a person tells it to.
package protocol Inspector: AnyObject {
  /// The frames of the user's code, the innermost first.
  func frames(of thread: GuestThread) -> [StackFrame]
  /// The same for a stack that the program has recorded.
  func frames(returningTo addresses: [Int], in memory: Memory) -> [StackFrame]
  /// The lines at which the tasks of a program in Swift wait, one text for each task.
  func waitingTasks(in memory: Memory) -> [String]
  /// Runs a thread, and serves the breakpoints that it meets.
  func run(_ thread: GuestThread) -> Stop
  /// Opens a socket for gdb. Returns false if it cannot.
  func listen(at path: String) -> Bool
  /// Serves gdb until it lets the program go on. Does nothing unless gdb has been asked for.
  func stop(_ thread: GuestThread, signal: Int?)
}
