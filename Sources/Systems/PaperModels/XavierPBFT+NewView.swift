/// Computes the contents of a NEWVIEW, called a plan: the value to propose again in each slot. In a
/// set of prepared certificates for one slot, each is the bit `3 * view + value`.
extension XavierPBFT {
  /// The bit set of all NEWVIEW contents that some quorum of VIEWCHANGEs justifies.
  @inlinable
  func possibleNewViews(_ row: Span<UInt32>, _ view: Int, _ prepared: UInt32) -> UInt32 {
    var arrived: UInt32 = 0
    for replica in 0..<size.replicas
    where !isByzantine(replica) && self.currentView(row[replica]) >= view {
      arrived |= 1 << UInt32(replica)
    }
    let needed = size.quorum - size.byzantine.nonzeroBitCount
    if arrived.nonzeroBitCount < needed { return 0 }
    if variant == .noPreparedCarry { return 1 }
    var plans: UInt32 = 0
    var senders = arrived
    while true {
      if senders.nonzeroBitCount >= needed {
        plans |= justifiedNewViews(row, view, senders, prepared)
      }
      if senders == 0 { return plans }
      senders = (senders - 1) & arrived
    }
  }

  /// The bit set of NEWVIEW contents that the VIEWCHANGEs of `senders` and of the Byzantine
  /// replicas justify.
  @inlinable
  func justifiedNewViews(
    _ row: Span<UInt32>, _ view: Int, _ senders: UInt32, _ prepared: UInt32
  ) -> UInt32 {
    let first = reportedCertificates(row, view, 0, senders)
    let firstClaims = byzantineCertificates(view, 0, prepared)
    if size.slots == 1 {
      return unionOverByzantineReports(firstClaims) {
        allowedNewViewValues(first | $0, isFollowed: false)
      }
    }
    let second = reportedCertificates(row, view, 1, senders)
    let secondClaims = byzantineCertificates(view, 1, prepared)
    return unionOverByzantineReports(secondClaims) { later in
      let certificates = second | later
      let high = allowedNewViewValues(certificates, isFollowed: false)
      let low = unionOverByzantineReports(firstClaims) {
        allowedNewViewValues(first | $0, isFollowed: certificates != 0)
      }
      // Combine each choice for the second slot with all choices for the first slot.
      var plans: UInt32 = 0
      for choice: UInt32 in 0..<4 where high >> choice & 1 == 1 { plans |= low << (4 * choice) }
      return plans
    }
  }

  /// The prepared certificates for `slot` that `senders` report in their VIEWCHANGEs for `view`.
  @inlinable
  func reportedCertificates(_ row: Span<UInt32>, _ view: Int, _ slot: Int, _ senders: UInt32)
    -> UInt32
  {
    var certificates: UInt32 = 0
    for replica in 0..<size.replicas where senders >> UInt32(replica) & 1 == 1 {
      if !losesVotesOnCrash(replica) {
        certificates |= row[replica] >> (12 + voteBitOffset(0, slot))
      }
    }
    return certificates & (1 << UInt32(3 * view) - 1)
  }

  /// The prepared certificates for `slot` that a Byzantine replica can report.
  @inlinable
  func byzantineCertificates(_ view: Int, _ slot: Int, _ prepared: UInt32) -> UInt32 {
    size.byzantine == 0 ? 0 : prepared >> voteBitOffset(0, slot) & (1 << UInt32(3 * view) - 1)
  }

  /// Calls `plans` for each certificate that the adversary can report, and for no certificate.
  /// Returns the union of the resulting bit sets.
  @inlinable
  @inline(__always)
  func unionOverByzantineReports(_ certificates: UInt32, _ plans: (UInt32) -> UInt32) -> UInt32 {
    var (all, rest) = (plans(0), certificates)
    while rest != 0 {
      all |= plans(rest & (~rest &+ 1))
      rest &= rest - 1
    }
    return all
  }

  /// The values that a NEWVIEW may assign to a slot: bit 0 for none, and bit `value + 1` otherwise.
  ///
  /// `isFollowed` is true if a later slot has a prepared certificate.
  @inlinable
  func allowedNewViewValues(_ certificates: UInt32, isFollowed: Bool) -> UInt32 {
    // A gap before a prepared slot is filled with the empty batch, PBFT's null request.
    if certificates == 0 { return isFollowed ? 8 : 1 }
    if variant == .anyCert {
      return ((certificates | certificates >> 3 | certificates >> 6) & 7) << 1
    }
    let highest = UInt32(31 - certificates.leadingZeroBitCount) / 3
    return (certificates >> (3 * highest) & 7) << 1
  }
}
