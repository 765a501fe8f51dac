public import NocturneKit
import Diagnostics

extension Ledger {
  /// The parsed formulas of `NocturneLedger.properties`.
  static let propertyFile = PropertyFile<LedgerProjection>(
    SourceText(
      name: "NocturneLedger.properties", bytes: PackageResources.NocturneLedger_properties))

  /// The ledger's properties. Those that end in `_pub` are the forms published in the paper.
  public static let properties: [Property<LedgerFact>] = [
    "S1", "S2", "S2f", "L2", "L2c", "Agreement", "Validity", "Integrity", "OutcomeUnique", "S3",
    "S4", "S5", "L1", "L1t", "ReceiptComplete", "QuorumIntersection", "Durability",
    "MonotoneFinality",
    "ViewMonotone", "LagBound", "SummaryRate", "Participation",
    "S1_pub", "S4_pub", "S5_pub", "L1_pub_transient", "L1_pub_latched", "L2_pub",
  ].map(propertyFile.property)
}
