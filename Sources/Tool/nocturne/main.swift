import NocturneAudit
import NocturneCatalog
import NocturneCommands

Command.main(
  hasShippedSystems: true,
  Program(systems: Systems.all, models: Models.all, audit: .all, ledger: Systems.ledger)
).exit()
