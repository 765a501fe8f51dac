import NocturneDeterminism

/// The verdict on a property. The simulator and the model checker share these values.
public enum Verdict: String, CaseIterable, Sendable {
  /// The property holds on the whole state graph, or on the whole simulated run.
  case holds
  /// A finite prefix or a lasso violates the property.
  case violated
  /// The run ended with no violation and no pending obligation, but a longer run could fail.
  case presumablyHolds = "presumably-holds"
  /// The run ended with a pending obligation.
  case presumablyViolated = "presumably-violated"
  /// The property holds only because it was never exercised.
  case vacuous
  /// The check reached a resource limit first. This never counts as success.
  case inconclusive
  /// A search that can miss violations found none. This is not a proof.
  case notFound = "not-found"
}

/// The verdict on one property for one run, with its evidence.
@Canonical
package struct MonitorResult: Canonical {
  package var verdict: Verdict
  /// The first violation, if any.
  package var violation: Violation?
  /// A description of the oldest obligation still pending at the end of the run.
  package var obligation: String?

  /// The time at which `obligation` became pending, in microseconds, if known.
  package var pendingSince: UInt64?
  /// Whether it is inconclusive because a fact may be lost. No other run makes up for that.
  private var isDoubt = false

  /// The reason, if the result is inconclusive in that way.
  package var doubt: String? { isDoubt ? obligation : nil }

  /// Creates an inconclusive result, of a run that may have lost a fact.
  package init(doubt reason: String) {
    self.init(.inconclusive, obligation: reason)
    isDoubt = true
  }

  package init(_ verdict: Verdict, violation: Violation? = nil, obligation: String? = nil) {
    self.verdict = verdict
    self.violation = violation
    self.obligation = obligation
  }
}

/// The point at which a run first violates a property.
@Canonical
public struct Violation: Canonical {
  /// The step of the run, counted from 1.
  public var step: UInt64
  /// The virtual time of the step in microseconds.
  public var microseconds: UInt64
  /// A sentence. Further lines are a drawing, which reports print without wrapping.
  public var explanation: String
  /// The earlier steps involved, such as the first of two conflicting decisions.
  public var against: [UInt64]

  /// A summary if two nodes conflict: `replicas 1 and 3 decided different batches for slot 1`.
  public var headline: String?
  /// The `Panic.signature` of a panic, an exit or a hang; nil for other violations.
  public var signature: String?

  /// Replaces each `node i` in the explanation and the headline by `names[i]`.
  package mutating func substituteNodeNames(_ names: [String]) {
    func wordsWithNodeNames(_ text: String) -> [String] {
      var words: [String] = []
      for word in text.split(separator: " ", omittingEmptySubsequences: false) {
        let digits = word.prefix { $0.isNumber }
        if words.last == "node", let index = Int(digits), index < names.count {
          words.removeLast()
          words += (names[index] + word.dropFirst(digits.count)).split(separator: " ").map(
            String.init)
        } else {
          words.append(String(word))
        }
      }
      return words
    }
    explanation = wordsWithNodeNames(explanation).joined(separator: " ")
    guard var words = headline.map(wordsWithNodeNames) else { return }
    if words.count > 4, words[2] == "and", words[0] == words[3] {
      words[0] = ViolationFormatter.plural(words.remove(at: 3))
    }
    headline = words.joined(separator: " ")
  }

  /// Creates a violation that conflicts with the steps `earlier`. Ignores 0 and the current step.
  package init(at moment: RunPosition, _ explanation: String, against earlier: UInt64...) {
    step = moment.step
    microseconds = moment.microseconds
    self.explanation = explanation
    against = earlier.filter { $0 > 0 && $0 != moment.step }
  }
}

extension Verdict: Canonical {
  public func encode(into writer: inout CanonicalWriter) { writer.encode(rawValue) }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    guard let verdict = Verdict(rawValue: try reader.readASCIIString()) else {
      throw .notCanonical("no verdict", at: reader.offset)
    }
    self = verdict
  }
}
