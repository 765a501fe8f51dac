import Audit
import Catalog
import Commands

Command.main(
  hasShippedSystems: true,
  Program(systems: Systems.all, models: Models.all, audit: .all, ledger: Systems.ledger)
).exit()
