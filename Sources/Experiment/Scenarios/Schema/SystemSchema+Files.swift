import NocturneMachine

extension SystemSchema {
  /// The name of the store that holds a node's files.
  package static let fileStore = "files"
  /// The parameter that is an older spelling of `assumes.storage`.
  package static let powerLoss = "powerLoss"

  /// Declares that the nodes have files. I/O errors leave the fault model, because most programs
  /// stop at one. To keep them, set `faultModel.storage` after this call.
  public mutating func addFiles() {
    if !stores.contains(where: { $0.name == Self.fileStore }) {
      stores.append(Store(Self.fileStore))
    }
    faultModel.storage.removeAll { $0 == .ioErrors }
    parameters.append(
      Parameter(
        Self.powerLoss, .word(["assumed", "true", "false"]), "assumed",
        about: "an older way to add 'power-loss' to 'assumes.storage', or to remove it"))
  }
}

extension Scenario {
  /// The store of the nodes' files; nil if they have none.
  package var fileStore: StoreID? {
    stores.firstIndex { $0.name == SystemSchema.fileStore }.map { StoreID(UInt8($0)) }
  }

  /// Whether the nodes have files, and those must survive this fault.
  package func filesMustSurvive(_ fault: FaultModel.StorageFault) -> Bool {
    fileStore != nil && faultModel.storage.contains(fault)
  }
}

extension FaultModel {
  /// Applies `parameters.powerLoss`.
  mutating func applyPowerLoss(in parameters: Parameters) {
    guard case .word(let word) = parameters[SystemSchema.powerLoss], let isOn = Bool(word) else {
      return
    }
    storage = [.processCrash] + (isOn ? [.powerLoss] : []) + storage.filter { !$0.isCrash }
  }
}
