public import Determinism

/// What is known of a property, in the same words everywhere.
public enum Verdict: String, CaseIterable, Sendable {
  /// No continuation can break it: on a graph it was decided, on a run it can no longer be violated,
  /// or it is a safety property that the whole run kept.
  case holds
  /// A finite prefix, or a lasso, refutes it.
  case violated
  /// The run kept it and ended with nothing open that would have to come.
  case presumablyHolds = "presumably-holds"
  /// The run ended while an obligation was open.
  case presumablyViolated = "presumably-violated"
  /// It held only because what it speaks of never happened.
  case vacuous
  /// A limit was reached first; never success.
  case inconclusive
  /// A search that can miss violations found none. This is not a proof.
  case notFound = "not-found"
}

/// A judgement of one property over one run, with what explains it.
public struct Judgement: Equatable, Sendable {
  /// What is known at the end of the run.
  public var verdict: Verdict
  /// Where the property was first violated, if it was.
  public var violation: Violation?
  /// The oldest open obligation in words, if one was open at the end.
  public var obligation: String?

  /// Since when that obligation is open, in microseconds, if that is known.
  public var openSince: UInt64?

  /// A judgement.
  public init(_ verdict: Verdict, violation: Violation? = nil, obligation: String? = nil) {
    self.verdict = verdict
    self.violation = violation
    self.obligation = obligation
  }
}

/// The first place at which a run breaks a property.
public struct Violation: Equatable, Sendable {
  /// The step of the run, counted from 1.
  public var step: UInt64
  /// The virtual time of the step in microseconds.
  public var microseconds: UInt64
  /// What was observed that may not be, in words.
  public var explanation: String
  /// Earlier steps that contradict it, such as the first of two decisions.
  public var against: [UInt64]

  /// A short sentence, where two nodes contradict each other: `replicas 1 and 3 decided different batches for slot 1`.
  public var headline: String?

  /// Puts the names of nodes, given by position, in place of `node 3`.
  public mutating func nameNodes(_ names: [String]) {
    func named(_ text: String) -> [String] {
      var words: [String] = []
      for word in text.split(separator: " ") {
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
    explanation = named(explanation).joined(separator: " ")
    guard var words = headline.map(named) else { return }
    if words.count > 4, words[2] == "and", words[0] == words[3] {
      words[0] = PropertyWords.plural(words.remove(at: 3))
    }
    headline = words.joined(separator: " ")
  }

  /// A violation at a step.
  ///
  /// - Parameters:
  ///   - moment: The step.
  ///   - explanation: What was observed that may not be, in words.
  ///   - earlier: The steps that it contradicts; 0 stands for none.
  public init(at moment: Moment, _ explanation: String, against earlier: UInt64...) {
    step = moment.step
    microseconds = moment.microseconds
    self.explanation = explanation
    against = earlier.filter { $0 > 0 && $0 != moment.step }
  }
}

// By hand, because the macros belong to a higher tier.
extension Judgement: Canonical {
  /// Appends the fields.
  public func encode(into writer: inout CanonicalWriter) {
    writer.encode(verdict)
    writer.encode(violation)
    writer.encode(obligation)
    writer.encode(openSince)
  }

  /// Reads the fields.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    (verdict, violation) = (try reader.decode(), try reader.decode())
    (obligation, openSince) = (try reader.decode(), try reader.decode())
  }
}

extension Violation: Canonical {
  /// Appends the fields.
  public func encode(into writer: inout CanonicalWriter) {
    writer.put(step)
    writer.put(microseconds)
    writer.encode(explanation)
    writer.encode(against)
    writer.encode(headline)
  }

  /// Reads the fields.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    (step, microseconds) = (try reader.take(), try reader.take())
    (explanation, against, headline) = (
      try reader.decode(), try reader.decode(), try reader.decode()
    )
  }
}

extension Verdict: Canonical {
  /// Appends the token.
  public func encode(into writer: inout CanonicalWriter) { writer.encode(rawValue) }

  /// Reads a token.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    guard let verdict = Verdict(rawValue: try reader.takeText()) else {
      throw .notCanonical("no verdict", at: reader.offset)
    }
    self = verdict
  }
}
