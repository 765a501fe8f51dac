public import NocturneKit
import Diagnostics

extension Ledger {
  /// The parsed formulas of `NocturneLedger.properties`.
  static let propertyFile = PropertyFile<LedgerProjection>(
    SourceText(
      name: "NocturneLedger.properties", bytes: PackageResources.NocturneLedger_properties))

  /// The ledger's properties. Those that end in `_pub` are the forms published in the paper.
  public static let properties = propertyFile.all
}
