/// A failed file operation, with its path and reason.
public struct FileError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The operation as a verb, such as "read" or "remove".
  public let action: String
  public let path: String
  /// The system's message, such as "No space left on device".
  public let reason: String

  package init(_ action: String, _ path: String, reason: String) {
    self.action = action
    self.path = path
    self.reason = reason
  }

  /// Creates an error from an `errno` value, which may be negated.
  package init(_ action: String, _ path: String, code: CInt) {
    // Safe: strerror returns a static or thread-local string, which is copied at once.
    let words = unsafe String(cString: strerror(abs(code)))
    self.init(action, path, reason: words)
  }

  public var description: String { "cannot \(action) '\(path)': \(reason)" }
}

/// An `errno` value without a path.
package struct SystemError: Error {
  package let code: CInt
}
