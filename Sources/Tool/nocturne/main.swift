import Audit
import Benchmarks
import Catalog
import Commands

Command.main(
  Program(systems: Systems.all, models: Models.all, bench: runBenchmarks, audit: runAudit)
).exit()
