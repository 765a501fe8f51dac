public import ModelChecking

extension XavierPBFT {
  public var properties: [ModelProperty] {
    let common = [
      ModelProperty(
        "Agreement", .always, "agreement", about: "no two batches are ordered at one slot",
        tla: "XavierPBFT!Agreement"),
      ModelProperty(
        "Validity", .always, "validity", about: "every ordered batch was submitted, or is empty",
        tla: "XavierPBFT!Validity"),
      ModelProperty(
        "CertUnique", .always, "certUnique",
        about: "there is one certificate at most for a slot in a view",
        tla: "XavierPBFT!CertUnique"),
      ModelProperty(
        "QuorumIntersection", .always, "quorumIntersection",
        about: "any two quorums share F + 1 replicas", tla: "XavierPBFT!QuorumIntersection"),
      ModelProperty(
        "ViewMonotone", .always, "!viewFalls", about: "no replica goes back to an earlier view",
        tla: "XavierPBFT!ViewMonotone"),
      ModelProperty(
        "L1t", .always, "!setsBack",
        about: "in the last view, every step reduces the remaining work", tla: "XavierPBFT!L1t"),
      ModelProperty(
        // An ordered batch stays ordered, so it is enough that eventually all are ordered.
        "L1", .temporal, "F submittedOrdered",
        about: "every submitted batch is eventually ordered, if there is a slot for each batch",
        tla: "XavierPBFT!L1"),
      ModelProperty(
        "AllOrdered", .temporal, "F allOrdered", about: "every slot eventually gets its batch",
        tla: "XavierPBFT!AllOrdered"),
      ModelProperty(
        "OrderedAfterChange", .sometimes, "orderedAfterChange",
        about: "a batch can be ordered in the last view",
        tla: "XavierPBFT!NeverOrderedAfterChange"),
      ModelProperty(
        "Carried", .sometimes, "carried", about: "a prepared batch can be carried into a new view",
        tla: "XavierPBFT!NeverCarried"),
    ]
    // The empty batch only fills gaps, so ordering it needs at least two slots.
    if size.slots == 1 { return common }
    return common + [
      ModelProperty(
        "EmptyOrdered", .sometimes, "emptyOrdered", about: "the empty batch can be ordered",
        tla: "XavierPBFT!NeverNull")
    ]
  }
}
