import NocturneCPlatform

/// Turns SIGINT and SIGTERM into a flag, so that long loops can stop and keep their results.
///
/// A second signal kills the process, unless it follows within 0.1 s. The process exits with 2 if
/// it is still running a minute after the signal or its last file write.
package enum Interrupt {
  package static func installHandlers() { nocturne_catch_interrupt() }

  package static var isRequested: Bool { nocturne_interrupted() != 0 }

  /// Makes the process exit as soon as the reader of its standard output is gone.
  package static func exitWhenOutputCloses() { nocturne_exit_when_output_closes() }
}
