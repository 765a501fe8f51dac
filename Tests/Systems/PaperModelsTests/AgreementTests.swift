import PaperModels
import Testing

@Suite("Small models agree with TLC")
struct AgreementTests {
  @Test("The result equals TLC's", arguments: SpecPort.all.flatMap(\.quick))
  func agreement(file: String) throws { try expectAgreement(with: file) }

  /// Distinct states, generated states and depth by TLC 2.15, with `TypeOK` alone and without
  /// symmetry.
  private static let graphs: [(String, [Int])] = [
    ("MCFairness_published_rivals_L1.cfg", [14, 39, 4]),
    ("MCFairness_unguarded_S1.cfg", [28, 119, 7]),
    ("MCPhoenixStore_showFirst_S2pub.cfg", [488, 1_408, 16]),
    ("MCWritePath_broadcastFirst_S2.cfg", [3_422, 10_108, 18]),
    ("MCWritePath_signOnRestart_Authentic.cfg", [2_628, 6_667, 18]),
    ("MCMtorGossip_published_Applied.cfg", [384, 969, 11]),
    ("MCMtorGossip_published_Delivery.cfg", [21, 36, 7]),
    ("MCMtorGossip_published_ExactlyOnce.cfg", [59, 119, 9]),
    ("MCMtorGossip_published_NoForge.cfg", [2_914, 8_271, 18]),
    ("MCXavierPBFT_fiveReplicas_Agreement.cfg", [421, 1_209, 9]),
    ("MCXavierPBFT_forgetful_Agreement.cfg", [142, 629, 9]),
    ("MCXavierPBFT_forgetful_L1t.cfg", [4_596, 17_410, 20]),
    ("MCXavierPBFT_noPreparedCarry_Agreement.cfg", [7_392, 17_022, 19]),
    ("MCXavierPBFT_noSignatures_Validity.cfg", [77, 163, 7]),
    ("MCXavierPBFT_threeReplicas_Agreement.cfg", [25, 41, 5]),
    ("MCXavierPBFT_twoByzantine_Agreement.cfg", [25, 41, 5]),
  ]

  @Test("A model with a violation has as many states as TLC counts", arguments: graphs)
  func wholeGraph(file: String, counts: [Int]) throws {
    let configuration = try SpecConfiguration(file)
    #expect(try SpecPort.of(configuration).counts(configuration) == counts)
  }

  /// TLC 2.15's counts for `published_S3` (with four blocks) and `noDrop_S3`, checking only
  /// `TypeOK`.
  @Test func handover() throws {
    var environment = Handover.FaultAssumptions()
    environment.hasByzantineSources = true
    let published = Handover(blocks: 4, variant: .published, environment: environment)
    #expect(try graphCounts(of: published) == [131, 153, 8])
    let mutant = Handover(blocks: 6, variant: .noDrop)
    #expect(try graphCounts(of: mutant) == [12_895, 22_358, 23])
  }

  /// TLC 2.15's counts for the published variant with the bounds of `repaired`, checking only
  /// `TypeOK`.
  @Test func projection() throws {
    let model = ReadModelProjector(slots: 4, unknown: [2], crashes: 2, errors: 1, isRepaired: false)
    #expect(try graphCounts(of: model) == [5_907, 24_173, 26])
  }
}

@Suite("Large models agree with TLC")
struct AgreementTestsSlow {
  @Test("The result equals TLC's", arguments: SpecPort.all.flatMap(\.slow))
  func agreement(file: String) throws { try expectAgreement(with: file) }

  /// Distinct states, generated states and depth by TLC 2.15, with `TypeOK` alone and without
  /// symmetry.
  private static let graphs: [(String, [Int])] = [
    ("MCPhoenixStore_published_Durability.cfg", [30_110, 195_472, 20]),
    ("MCPhoenixStore_twoFaultyStores_S2.cfg", [344_928, 2_661_753, 30]),
    ("MCXavierPBFT_anyCert_Agreement.cfg", [262_381, 600_578, 27]),
  ]

  @Test("A model with a violation has as many states as TLC counts", arguments: graphs)
  func wholeGraph(file: String, counts: [Int]) throws {
    let configuration = try SpecConfiguration(file)
    #expect(try SpecPort.of(configuration).counts(configuration) == counts)
  }

  /// TLC 2.15's counts for the published variant without updates, checking only `TypeOK`.
  @Test func teleport() throws {
    let model = Teleport(budget: .init(updates: 0, retries: 1, replays: 1), isRepaired: false)
    #expect(try graphCounts(of: model) == [30_601, 53_873, 12])
  }

  /// TLC 2.15's counts for `repaired`, `published_S5`, `noTieBreak_S5` and (with candidates 1 and
  /// 2) `twoByzantine_AgreementArgmax`, checking only `TypeOK` and without symmetry.
  @Test func xavierArgmax() throws {
    var proposals = XavierArgmax.CandidateSettings()
    (proposals.forged, proposals.utilities, proposals.byzantine) = ([3], 3, 1)
    let repaired = XavierArgmax(variant: .repaired, proposals: proposals)
    #expect(try graphCounts(of: repaired) == [100_864, 357_906, 16])
    let published = XavierArgmax(variant: .published, proposals: proposals)
    #expect(try graphCounts(of: published) == [73_728, 276_498, 13])
    (proposals.forged, proposals.utilities, proposals.byzantine) = ([], 2, 0)
    let mutant = XavierArgmax(variant: .noTieBreak, proposals: proposals)
    #expect(try graphCounts(of: mutant) == [50_104, 170_441, 16])
    (proposals.candidates, proposals.byzantine) = ([1, 2], 2)
    let twoByzantine = XavierArgmax(variant: .repaired, proposals: proposals)
    #expect(try graphCounts(of: twoByzantine) == [14_200, 54_388, 13])
  }
}
