import NocturneDeterminism

extension FieldType where Value == Delay {
  /// Accepts a constant duration, or a distribution such as `{uniform: [20 ms, 30 ms]}`.
  static var delay: FieldType {
    FieldType(
      shape: .either([
        FieldType<Ticks>.duration.shape,
        .object(name: "a distribution", fields: DistributionSyntax.all.map(\.summary)),
      ]),
      read: { node, context in
        guard case .mapping(let entries) = node.content else {
          guard case .scalar = node.content else {
            return context.refuse(
              .wrongShape, node.location, "expected a delay, found \(node.noun)",
              hint: "write a duration such as '25 ms', or a distribution such as "
                + "'{uniform: [20 ms, 30 ms]}'")
          }
          return FieldType<Ticks>.duration.read(node, context).map { Delay(constant: $0) }
        }
        let names = DistributionSyntax.all.map(\.name)
        guard let entry = entries.first, entries.count == 1 else {
          return context.refuse(
            .conflictingFields, node.location, "a delay has one distribution, not \(entries.count)",
            hint: "distributions: \(names.joined(separator: ", "))")
        }
        guard let form = DistributionSyntax.all.first(where: { $0.name == entry.key }) else {
          context.reportUnknownName(
            entry.key, entry.location, noun: "distribution", known: names, code: .unknownField)
          return nil
        }
        return form.read(entry.value, context)
      },
      write: { $1.asOneSetting(YAMLNode(parsing: $0.description) ?? .scalar($0.description)) })
  }
}

/// The syntax and parser of one delay distribution.
private struct DistributionSyntax: Sendable {
  var name: String
  var summary: FieldDocumentation
  var read: @Sendable (YAMLNode, ParseContext) -> Delay?

  /// The arguments of a distribution. Each distribution uses some of them.
  private struct Arguments: Equatable {
    var time = Ticks.zero
    var deviation = Ticks.zero
    var millionths = 1
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  private init<Value>(
    _ name: String, _ about: String, _ kind: FieldType<Value>,
    _ make: @escaping @Sendable (Value) throws -> Sampler
  ) {
    self.name = name
    summary = FieldDocumentation(
      name: name, shape: kind.shape, absent: "none", isRequired: false, about: about)
    read = { node, context in
      guard let value = context.parseValue(kind, node) else { return nil }
      do {
        return Delay("{\(name): \(kind.write(value, context).flowText)}", try make(value))
      } catch let error as ScalarParseError {
        context.report(error.code, node.location, error.message, hint: error.hint)
      } catch {
        context.report(.outOfRange, node.location, "\(error)", hint: (error as? SamplerError)?.hint)
      }
      return nil
    }
  }

  private init(
    _ name: String, _ about: String, fields: [Field<Arguments>],
    _ make: @escaping @Sendable (Arguments) throws -> Sampler
  ) {
    self.init(name, about, .mapping(name, Arguments()) { fields }, make)
  }

  private static let mean = Field<Arguments>("mean", \.time, .duration, .required).about(
    "The mean.")

  static let all: [DistributionSyntax] = [
    Self(
      "uniform", "The uniform distribution between two bounds.",
      FieldType<[Ticks]>.list(of: .duration)
    ) {
      guard $0.count == 2 else {
        throw ScalarParseError(
          .wrongShape, "a uniform delay has two ends, not \($0.count)",
          hint: "write it as in '{uniform: [20 ms, 30 ms]}'")
      }
      return try .uniform(low: $0[0].microseconds, high: $0[1].microseconds)
    },
    Self("exponential", "The time between events of a Poisson process.", fields: [mean]) {
      try .exponential(mean: $0.time.microseconds)
    },
    Self(
      "normal", "The normal distribution, with a minimum of 0.",
      fields: [
        mean,
        Field("deviation", \.deviation, .duration, .required).about("The standard deviation."),
      ]
    ) { try .normal(mean: $0.time.microseconds, standardDeviation: $0.deviation.microseconds) },
    Self(
      "lognormal", "The lognormal distribution, which fits many measured delays.",
      fields: [
        Field("median", \.time, .duration, .required).about("The median."),
        Field(
          "sigma", \.millionths, .decimalInMillionths(0...1_000_000_000, "0 to 1000"), .required
        )
        .about("The standard deviation of the natural logarithm."),
      ]
    ) { try .lognormal(median: $0.time.microseconds, sigmaMillionths: UInt64($0.millionths)) },
    Self(
      "pareto", "P(delay > t) = (minimum / t)^alpha.",
      fields: [
        Field("minimum", \.time, .duration, .required).about("The shortest delay."),
        Field(
          "alpha", \.millionths,
          .decimalInMillionths(1...1_000_000_000_000, "above 0, at most 1000000"), .required
        )
        .about("The exponent of the tail; the mean is finite above 1."),
      ]
    ) { try .pareto(minimum: $0.time.microseconds, alphaMillionths: UInt64($0.millionths)) },
    Self(
      "empirical", "One of the samples, each equally likely.",
      FieldType<[Ticks]>.list(of: .duration)
    ) {
      try .empirical($0.map(\.microseconds))
    },
  ]
}

extension SamplerError {
  /// Describes the valid parameters.
  fileprivate var hint: String {
    switch self {
    case .tooLong: "at most \(durationText(Ticks(Sampler.maxDuration)))"
    case .boundsInverted(let low, let high):
      "write the lower bound first: [\(durationText(Ticks(high))), \(durationText(Ticks(low)))]"
    case .sigmaTooLarge: "allowed: 0 to 1000"
    case .alphaOutOfRange: "allowed: above 0, at most 1000000"
    case .noSamples: "write it as in '{empirical: [20 ms, 22 ms, 30 ms]}'"
    }
  }
}
