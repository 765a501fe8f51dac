import NocturneHost
import NocturneKit
import NocturneOutcomes

/// The first child of `--node`, whose hello says what kind of program it is.
package struct StartedChild {
  let command: NodeCommand
  let child: Child
  let hello: Hello
  /// The time that the child took to start.
  let microseconds: UInt64

  package var isApplication: Bool { hello.isApplication }
  package var needsKernel: Bool { hello.needsKernel }
  package var isProgram: Bool { hello.isProgram }

  package init(_ command: NodeCommand) throws(ChildFailure) {
    let start = ProcessClock.elapsedMicroseconds
    self.command = command
    if !command.binaryRoles.isEmpty { try LinuxBinary.prepareMachine() }
    child = try Child(command)
    microseconds = ProcessClock.elapsedMicroseconds - start
    do { hello = try Hello(child.hello) } catch {
      if command.onlyDeclares {
        throw ChildFailure(
          .invalid, "your program's roles have an invalid fact or field: \(error.message)",
          details: [
            "name: " + excerpt(Array(child.hello[error.range.clamped(to: child.hello.indices)]))
          ])
      }
      AdapterAge.noteSymptom()
      throw child.process.terminate(after: ChildFailure(error, in: child.hello, called: "hello"))
    }
    if hello.needsKernel, command.binaryRoles.isEmpty { try LinuxBinary.prepareMachine() }
    let option: String = command.binaryRoles.isEmpty ? "--role" : "--binary"
    if !command.roles.isEmpty, !hello.isProgram {
      throw child.process.terminate(
        after: ChildFailure(
          .invalid, "'\(option)' needs programs, but '--node' has step functions"))
    }
    if !command.binaryRoles.isEmpty || hello.needsKernel, !hello.hasFiles {
      throw child.process.terminate(
        after: ChildFailure(
          .invalid, "'--binary' needs a system with files",
          details: ["hint: declare them in the program of '--node', as with 'files=True' in Python"]
        ))
    }
  }
}

extension NodeCommand {
  /// The command with a variable of the environment, whatever value the user has given it.
  func setting(_ assignment: String) -> NodeCommand {
    var command = self
    command.words = ["env", assignment] + words
    return command
  }

  /// Hashes the command, and the hello of a child that is asked for its code.
  ///
  /// Paths differ between machines. So a file counts by its content, and an argument that is a
  /// path counts by its last part: it may be a plain word that some file has as its name.
  func identifyCode() throws(ChildFailure) -> [UInt8] {
    if let binary { return LoadedFiles.content(ofNamed: binary.target) }
    let parts = words.enumerated().flatMap { index, word -> [[UInt8]] in
      guard let kind = FileSystem.kind(of: word) else { return [Array(word.utf8)] }
      let name = index == 0 ? "" : word.split(separator: "/").last ?? ""
      return [Array(name.utf8), kind == .file ? LoadedFiles.content(ofNamed: word) : []]
    }
    let hello = try Child(self, environment: ["NOCTURNE_IDENTIFY": "1"]).hello
    let others = try roles.map { role throws(ChildFailure) in try role.command.identifyCode() }
    return (parts + [hello] + others).flatMap { Hashing.blake2b($0).bytes }
  }
}
