/// Acts after some real time, whatever the other threads are doing.
package enum Alarm {
  /// Calls `body` on a new thread, if the process is still running after `seconds`.
  ///
  /// Do not use it in a worker: ``Traps`` can fork only a process with a single thread.
  package static func after(seconds: UInt32, _ body: @escaping @Sendable () -> Void) {
    _ = Thread {
      var left = seconds
      while left > 0 { left = sleep(left) }
      body()
    }
  }
}
