import CPlatform

/// Ctrl-C, or SIGTERM, as a flag: loops look at it between two pieces of work, keep what is done and say so.
///
/// A second one ends the process at once, unless both come within a tenth of a second: some programs send it twice. What has not
/// ended after two seconds is ended, with 2, unless it is writing files.
public enum Interrupt {
  /// From now on the first one only sets the flag.
  public static func catchFirst() { nocturne_catch_interrupt() }

  /// Whether one has come.
  public static var isRequested: Bool { nocturne_interrupted() != 0 }
}
