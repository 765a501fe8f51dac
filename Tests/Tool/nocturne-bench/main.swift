import NocturneAudit
import NocturneBenchmarks
import NocturneCatalog
import NocturneCommands

// The whole program, because the benchmarks of `spec check` start it again as a child.
Command.main(
  hasShippedSystems: true,
  Program(systems: Systems.all, models: Models.all, bench: runBenchmarks, audit: .all)
).exit()
