@_exported import NocturneAudit
@_exported import NocturneCommands
@_exported import NocturneKit
@_exported import NocturneOutcomes
@_exported import NocturneReporting
@_exported import NocturneRunner
