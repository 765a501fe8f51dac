import NocturneReporting

extension Subcommand {
  static let version = Subcommand(
    summary: "Print the version and the platform of this build"
  ) { call in
    call.console.writeLine("nocturne \(ProductVersion.text)")
    call.console.writeLine(
      "\(BuildInfo.configuration) build for \(BuildInfo.processor) \(BuildInfo.system)")
    return .met
  }
}

/// The configuration and the platform of this build.
package enum BuildInfo {
  #if DEBUG
    package static let configuration = "debug"
  #else
    package static let configuration = "release"
  #endif

  #if arch(x86_64)
    static let processor = "x86-64"
  #elseif arch(arm64)
    static let processor = "arm64"
  #else
    static let processor = "other"
  #endif

  #if os(Linux)
    static let system = "Linux"
  #elseif os(macOS)
    static let system = "macOS"
  #else
    static let system = "other"
  #endif
}
