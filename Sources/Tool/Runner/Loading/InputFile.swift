import NocturneDiagnostics
import NocturneHost
import NocturneScenarios

/// A file of input, which may be a stranger's. It may also be a path or a link that the stranger
/// has chosen, to have a private file printed in an error.
package struct InputFile {
  /// What a file is opened as.
  package enum Kind: CaseIterable, Sendable {
    case scenario, history, module, configuration, formulas
    /// A file that a field of a scenario names.
    case referenced
  }

  package let path: String
  package let bytes: [UInt8]
  /// Whether errors may show its text.
  package let isQuotable: Bool

  package var text: SourceText { SourceText(name: path, bytes: bytes, isQuotable: isQuotable) }

  /// Reads a regular file, or a stream such as `/dev/stdin` that the command line names.
  package init(_ path: String, as kind: Kind) throws(FileError) {
    self.path = path
    let isStream = kind != .referenced && FileSystem.isOwnStream(path)
    if kind == .scenario {
      // The parser reports a scenario that is too large.
      bytes = try FileReader(path, isStream: isStream).read(kind.maxBytes + 1)
    } else {
      bytes = try FileSystem.content(of: path, limit: kind.maxBytes, isStream: isStream)
    }
    isQuotable = isStream || kind.mayQuote(path)
  }
}

extension InputFile.Kind {
  fileprivate var maxBytes: Int {
    switch self {
    case .scenario: ScenarioFile.maxBytes
    case .history: 1 << 30
    case .module, .configuration: 16 << 20
    case .formulas: 64 << 20
    case .referenced: 4 << 20
    }
  }

  /// Links in the folders of an absolute path count only within the current folder, which may be a
  /// stranger's checkout. Those above it, such as `/tmp` on macOS, are the machine's own.
  private func leadsThroughLink(_ path: String) -> Bool {
    let current = Path.join(FileSystem.realPath(of: ".") ?? "/", "")
    let folders = sequence(first: path, next: Path.parent).dropFirst().prefix {
      !$0.isEmpty && $0 != "/"
    }
    return FileSystem.isLink(path)
      || folders.filter(FileSystem.isLink).contains { link in
        let place = FileSystem.realPath(of: Path.parent(of: link)) ?? current
        return !path.hasPrefix("/") || Path.join(place, "").hasPrefix(current)
      }
  }

  fileprivate func mayQuote(_ path: String) -> Bool {
    func hasRealExtension(_ suffix: String) -> Bool {
      FileSystem.realPath(of: path)?.hasSuffix(suffix) == true
    }
    return switch self {
    // Their extensions prove nothing, because many secrets are kept in YAML or JSON.
    case .scenario, .history: !leadsThroughLink(path)
    case .module: hasRealExtension(".tla")
    case .configuration: hasRealExtension(".cfg")
    case .formulas: hasRealExtension(".csv")
    case .referenced: false
    }
  }
}
