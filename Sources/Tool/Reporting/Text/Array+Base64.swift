#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

extension [UInt8] {
  var base64: String { Data(self).base64EncodedString() }
}
