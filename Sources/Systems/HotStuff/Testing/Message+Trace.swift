import NocturneKit
import NocturneOutcomes

extension HotStuff.Message: TraceDescribable {
  /// A block holds only its parent's digest, so reflection would name it after its parent.
  var traceDescription: String? {
    func text(of block: Block) -> String {
      "value \(block.value), batch of \(block.batch.count), on view \(block.parent.view)"
    }
    return switch self {
    case .propose(let proposal): text(of: proposal.body)
    case .block(_, let block): "of view \(block.view), " + text(of: block)
    case .newView(_, let certificate): "with the certificate of view \(certificate.body.view)"
    default: nil
    }
  }
}
