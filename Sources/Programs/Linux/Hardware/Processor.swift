/// The one processor that programs see: x86-64-v3 with AES, as Intel's Haswell describes itself.
///
/// It has nothing that differs from run to run, such as `rdrand` or the number of a core.
///
/// - Source: Intel's Software Developer's Manual, volume 2A, `CPUID`.
package enum Processor {
  static let name: String = "Nocturne x86-64-v3"

  /// SSE3, PCLMULQDQ, SSSE3, FMA, CX16, SSE4, MOVBE, POPCNT, AES, XSAVE, AVX and F16C.
  private static let newFeatures: Int = bits(0, 1, 9, 12, 13, 19, 20, 22, 23, 25, 26, 27, 28, 29)
  /// FPU, TSC, CX8, CMOV, CLFLUSH, MMX, FXSR, SSE and SSE2.
  private static let oldFeatures: Int = bits(0, 4, 8, 15, 19, 23, 24, 25, 26)
  /// BMI1, AVX2 and BMI2.
  private static let vectorFeatures: Int = bits(3, 5, 8)
  /// `xsave` writes the real processor's registers, so this leaves room for those of AVX-512.
  private static let saveAreaSize: Int = 2_696
  private static let extended: Int = 0x8000_0000
  /// The level, the kind, the ways and the sets of each cache. A line has 64 bytes.
  private static let caches: [[Int]] = [
    [1, 1, 8, 64], [1, 2, 8, 64], [2, 3, 8, 512], [3, 3, 16, 8_192],
  ]

  private static func bits(_ numbers: Int...) -> Int { numbers.reduce(0) { $0 | 1 << $1 } }

  /// Whether a real processor can run all that this one offers.
  package static func isCovered(by real: (_ leaf: Int) -> [Int]) -> Bool {
    real(1)[2] & newFeatures == newFeatures && real(7)[1] & vectorFeatures == vectorFeatures
  }

  /// The result of `cpuid` in eax, ebx, ecx and edx.
  static func describe(leaf: Int, part: Int) -> [Int] {
    switch (leaf, part) {
    case (0, _): [0xD] + quarters(of: "GenuntelineI", from: 0).prefix(3)
    case (1, _): [0x306C3, 0x1_0800, newFeatures, oldFeatures]
    case (2, _): [0xFF01, 0, 0, 0]  // Leaf 4 describes the caches.
    case (4, caches.indices):
      [
        caches[part][1] | caches[part][0] << 5 | 1 << 8, 63 | (caches[part][2] - 1) << 22,
        caches[part][3] - 1, 0,
      ]
    case (7, 0): [0, vectorFeatures, 0, 0]
    case (0xB, 0...1): [0, 1, part | (part + 1) << 8, 0]
    case (0xD, 0): [bits(0, 1, 2), saveAreaSize, saveAreaSize, 0]
    case (0xD, 2): [256, 576, 0, 0]
    case (extended, _): [extended + 8, 0, 0, 0]
    case (extended + 1, _): [0, 0, bits(0, 5), bits(11, 20, 27, 29)]  // LZCNT, RDTSCP, 64 bits.
    case (extended + 2...extended + 4, _): quarters(of: name, from: 16 * (leaf - extended - 2))
    case (extended + 6, _): [0, 0, 0x0100_6040, 0]
    case (extended + 8, _): [0x3028, 0, 0, 0]
    default: [0, 0, 0, 0]
    }
  }

  private static func quarters(of text: String, from offset: Int) -> [Int] {
    (0..<4).map { Bytes(text.utf8).number(at: offset + 4 * $0, size: 4) }
  }
}
