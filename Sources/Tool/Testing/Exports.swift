@_exported public import NocturneAudit
@_exported public import NocturneCommands
@_exported public import NocturneKit
@_exported public import NocturneOutcomes
@_exported public import NocturneReporting
@_exported public import NocturneRunner
