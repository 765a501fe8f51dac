import Determinism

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
            context.report(
              .wrongShape, node.location, "expected a delay, found \(node.noun)",
              hint: "write a duration such as '25 ms', or a distribution such as "
                + "'{uniform: [20 ms, 30 ms]}'")
            return nil
          }
          return FieldType<Ticks>.duration.read(node, context).map { Delay(constant: $0) }
        }
        let names = DistributionSyntax.all.map(\.name)
        guard let entry = entries.first, entries.count == 1 else {
          context.report(
            .conflictingFields, node.location, "a delay has one distribution, not \(entries.count)",
            hint: "distributions: \(names.joined(separator: ", "))")
          return nil
        }
        guard let form = DistributionSyntax.all.first(where: { $0.name == entry.key }) else {
          context.reportUnknownName(
            entry.key, entry.location, noun: "distribution", known: names, code: .unknownField)
          return nil
        }
        return form.read(entry.value, context)
      },
      write: \.description)
  }
}

/// The syntax and parser of one delay distribution.
private struct DistributionSyntax: Sendable {
  var name: String
  var summary: FieldDocumentation
  var read: @Sendable (YAMLNode, ParseContext) -> Delay?

  init<Value>(
    _ name: String, _ about: String, _ kind: FieldType<Value>,
    _ make: @escaping @Sendable (Value) throws(ScalarParseError) -> Delay
  ) {
    self.name = name
    summary = FieldDocumentation(
      name: name, shape: kind.shape, absent: "none", isRequired: false, about: about)
    read = { node, context in
      guard let value = context.parseValue(kind, node) else { return nil }
      do throws(ScalarParseError) {
        return try make(value)
      } catch {
        context.report(error.code, node.location, error.message, hint: error.hint)
        return nil
      }
    }
  }

  static let all: [DistributionSyntax] = [
    uniform, exponential, normal, lognormal, pareto, empirical,
  ]

  private static let uniform = DistributionSyntax(
    "uniform", "The uniform distribution between two bounds.",
    FieldType.list(of: FieldType<Ticks>.duration)
  ) { (ends) throws(ScalarParseError) -> Delay in
    guard ends.count == 2 else {
      throw ScalarParseError(
        .wrongShape, "a uniform delay has two ends, not \(ends.count)",
        hint: "write it as in '{uniform: [20 ms, 30 ms]}'")
    }
    return try Delay("{uniform: [\(durationText(ends[0])), \(durationText(ends[1]))]}") {
      () throws(SamplerError) in
      try .uniform(low: ends[0].microseconds, high: ends[1].microseconds)
    }
  }

  private static let exponential = DistributionSyntax(
    "exponential", "The time between events of a Poisson process.",
    FieldType.mappingWithFields("exponential", [mean]) { $0[mean] }
  ) { (mean) throws(ScalarParseError) -> Delay in
    try Delay("{exponential: {mean: \(durationText(mean))}}") { () throws(SamplerError) in
      try .exponential(mean: mean.microseconds)
    }
  }

  private static let normal = DistributionSyntax(
    "normal", "The normal distribution, with a minimum of 0.",
    FieldType.mappingWithFields("normal", [mean, deviation]) {
      (mean: $0[mean], deviation: $0[deviation])
    }
  ) { (values) throws(ScalarParseError) -> Delay in
    try Delay(
      "{normal: {mean: \(durationText(values.mean)), deviation: \(durationText(values.deviation))}}"
    ) { () throws(SamplerError) in
      try .normal(mean: values.mean.microseconds, standardDeviation: values.deviation.microseconds)
    }
  }

  private static let lognormal = DistributionSyntax(
    "lognormal", "The lognormal distribution, which fits many measured delays.",
    FieldType.mappingWithFields("lognormal", [median, sigma]) {
      (median: $0[median], sigma: UInt64($0[sigma]))
    }
  ) { (values) throws(ScalarParseError) -> Delay in
    let sigma = decimalText(values.sigma, scale: 6)
    return try Delay("{lognormal: {median: \(durationText(values.median)), sigma: \(sigma)}}") {
      () throws(SamplerError) in
      try .lognormal(median: values.median.microseconds, sigmaMillionths: values.sigma)
    }
  }

  private static let pareto = DistributionSyntax(
    "pareto", "P(delay > t) = (minimum / t)^alpha.",
    FieldType.mappingWithFields("pareto", [minimum, alpha]) {
      (minimum: $0[minimum], alpha: UInt64($0[alpha]))
    }
  ) { (values) throws(ScalarParseError) -> Delay in
    let alpha = decimalText(values.alpha, scale: 6)
    return try Delay("{pareto: {minimum: \(durationText(values.minimum)), alpha: \(alpha)}}") {
      () throws(SamplerError) in
      try .pareto(minimum: values.minimum.microseconds, alphaMillionths: values.alpha)
    }
  }

  private static let empirical = DistributionSyntax(
    "empirical", "One of the samples, each equally likely.",
    FieldType.list(of: FieldType<Ticks>.duration)
  ) { (samples) throws(ScalarParseError) -> Delay in
    try Delay("{empirical: [\(samples.map(durationText).joined(separator: ", "))]}") {
      () throws(SamplerError) in
      try .empirical(samples.map(\.microseconds))
    }
  }

  private static let mean = Field(
    "mean", FieldType<Ticks>.duration, absent: .required(placeholder: .zero), "The mean.")
  private static let deviation = Field(
    "deviation", FieldType<Ticks>.duration, absent: .required(placeholder: .zero),
    "The standard deviation.")
  private static let median = Field(
    "median", FieldType<Ticks>.duration, absent: .required(placeholder: .zero), "The median.")
  private static let sigma = Field(
    "sigma", FieldType<Int>.decimalInMillionths(0...1_000_000_000, "0 to 1000"),
    absent: .required(placeholder: 0), "The standard deviation of the natural logarithm.")
  private static let minimum = Field(
    "minimum", FieldType<Ticks>.duration, absent: .required(placeholder: .zero),
    "The shortest delay.")
  private static let alpha = Field(
    "alpha", FieldType<Int>.decimalInMillionths(1...1_000_000_000_000, "above 0, at most 1000000"),
    absent: .required(placeholder: 1), "The exponent of the tail; the mean is finite above 1.")
}

extension Delay {
  /// Creates a delay, converting invalid sampler parameters to a parse error.
  fileprivate init(
    _ description: String, _ make: () throws(SamplerError) -> Sampler
  ) throws(ScalarParseError) {
    do throws(SamplerError) {
      self.init(description, try make())
    } catch {
      throw ScalarParseError(.outOfRange, "\(error)", hint: error.hint)
    }
  }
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
