/// The contents of `run.txt`: the command that produced a result, and all effective settings.
package struct RunSettings: Sendable {
  /// The command's arguments, starting with `nocturne`, with every option that affects the result.
  package var command: [String]
  /// Every setting by its path in the scenario, with its value, in the order of the schema.
  package var settings: [(path: String, value: String)]

  package init(command: [String], settings: [(path: String, value: String)]) {
    self.command = command
    self.settings = settings
  }

  /// The command, an empty line, and one line `path = value` for each setting.
  ///
  /// Paths and values with control characters are shell-quoted.
  package var text: String {
    var text = ShellQuoting.commandLine(command) + "\n\n"
    for setting in settings {
      text += "\(Self.quoteIfNeeded(setting.path)) = \(Self.quoteIfNeeded(setting.value))\n"
    }
    return text
  }

  private static func quoteIfNeeded(_ value: String) -> String {
    let isPlain = value.unicodeScalars.allSatisfy { $0.properties.generalCategory != .control }
    return isPlain ? value : ShellQuoting.quoted(value)
  }
}
