public import NocturneKit
import Diagnostics

extension Ledger {
  /// The parsed formulas of the `.properties` files.
  static let propertyFiles = [
    ("NocturneLedger", PackageResources.NocturneLedger_properties),
    ("Operators", PackageResources.Operators_properties),
    ("Reads", PackageResources.Reads_properties),
  ].map { PropertyFile<LedgerProjection>(SourceText(name: $0 + ".properties", bytes: $1)) }

  /// The ledger's properties. Those that end in `_pub` are the forms published in the paper.
  public static let properties = propertyFiles.flatMap(\.all)
}
