import NocturneDebugging
import NocturneExternalNodes
import NocturneHost
import NocturneKit
import NocturneLinux

/// The reason why this machine cannot run `--binary`.
enum HostRefusal: String, Error {
  case otherSystem = "it works only on Linux for x86-64"
  case oldProcessor = "it needs a processor with AVX2 and AES"
  case noPtrace =
    "this machine does not allow ptrace; a debugger, an emulator or a security policy may prevent it"
  case noSeccomp = "this machine does not allow seccomp"
  case noMemoryAccess = "this machine does not allow process_vm_readv and process_vm_writev"
  case noMemory = "this machine does not allow executable memory without a file"
}

/// The process of one node of `--binary`. It is this program again, with a hidden first argument.
package enum KernelProcess {
  private static let hello: String = #"{"nocturne":1,"program":"spawned"}"#

  /// Runs the node, if the arguments ask for one.
  package static func runIfAsked(by arguments: [String]) {
    guard arguments.first == LinuxBinary.kernelWord else { return }
    do { try run(LinuxBinary(kernelArguments: arguments)) } catch {
      try? FileSystem.writeAll(Array(error.rawValue.utf8), to: STDERR_FILENO)
      _exit(EXIT_FAILURE)
    }
  }

  /// - Parameter binary: Nil if it only tests the machine.
  private static func run(_ binary: LinuxBinary?) throws(HostRefusal) -> Never {
    #if os(Linux) && arch(x86_64)
      // Its hash function asks the processor once, which must be before `cpuid` is trapped.
      _ = RandomStream(seed: 0, name: "", index: 0)
      let host: TracingHardware = try TracingHardware()
      guard let binary else { host.end() }
      let real = RealFiles(
        executable: binary.path, target: binary.target, folders: binary.realFolders, host)
      let start: Bytes = host.exchange(Bytes(hello.utf8))
      guard
        let kernel = try? Kernel(
          start: start, real: real, node: binary.node, host, host, Debugger(real))
      else {
        throw .noPtrace
      }
      kernel.run()
      host.end()
    #else
      throw .otherSystem
    #endif
  }
}
