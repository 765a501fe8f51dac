@_exported import NocturneFormatting
@_exported import NocturneTraces
