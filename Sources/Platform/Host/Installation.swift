/// The folders that a package installs beside the program. A build in a checkout has none.
package enum Installation {
  /// The guides and the examples.
  package static let documents = folder("share/doc/nocturne")

  /// The environment with which any Python finds the adapter, after the user's own modules.
  static var pythonEnvironment: [String: String] {
    guard let adapter = folder("share/nocturne/python") else { return [:] }
    let own = Subprocess.environmentVariable("PYTHONPATH").map { $0 + ":" } ?? ""
    return ["PYTHONPATH": own + adapter]
  }

  private static func folder(_ name: String) -> String? {
    guard let program = try? Subprocess.ownExecutable() else { return nil }
    let path = Path.join(Path.parent(of: Path.parent(of: program)), name)
    return FileSystem.kind(of: path) == .folder ? path : nil
  }
}
