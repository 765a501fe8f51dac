import NocturneCryptography
import NocturneDeterminism

extension FieldType where Value == String {
  /// Accepts any text up to a maximum length.
  static func textWithMaxLength(_ maxLength: Int) -> FieldType {
    .scalar(
      "a text", example: "some words",
      parse: { (text, _) throws(ScalarParseError) -> String in
        guard text.unicodeScalars.count <= maxLength else {
          throw ScalarParseError(
            .outOfRange, "the text is longer than \(maxLength) letters",
            hint: "at most \(maxLength) letters")
        }
        return text
      }, write: { $0 })
  }

  /// Accepts a name that is safe in field paths, file names and shell commands.
  static var name: FieldType {
    FieldType.scalar(
      "a name", example: "noc-happy-160", pattern: FieldPath.namePattern,
      parse: { (text, _) throws(ScalarParseError) -> String in
        guard FieldPath.isValidName(text) else {
          throw ScalarParseError(
            .badName, "'\(text.prefix(60))' cannot be a name",
            hint: "a name is at most 64 letters, digits, '-' and '_', and begins with a letter")
        }
        return text
      }, write: { $0 })
  }

  /// Accepts one of the names that the selected system declares, such as its message types.
  static func nameDeclaredBySystem(
    _ noun: String, _ code: ScenarioDiagnostic,
    among names: @escaping @Sendable (ParseContext) -> [String]
  ) -> FieldType {
    FieldType(
      shape: .scalar(noun: "the name of a \(noun)", example: noun, pattern: nil),
      read: { node, context in
        if context.system.isUnknown { return node.text }
        return readKeyword(node, context, words: names(context), noun: noun, code: code)
      },
      write: { name, _ in .scalar(name) })
  }

  /// Accepts any YAML value, and keeps it as one line of text.
  static var rawText: FieldType {
    FieldType(
      shape: .anything("a value of the field"), read: { node, _ in node.flowText },
      write: { $1.listsSettings ? .scalar($0) : YAMLNode(parsing: $0) ?? .scalar($0) })
  }
}

extension FieldType where Value == YAMLNode {
  /// Accepts any YAML value, unparsed.
  static func unparsedYAML(_ noun: String) -> FieldType {
    FieldType(shape: .anything(noun), read: { node, _ in node }, write: { $1.asOneSetting($0) })
  }
}

extension FieldType where Value == Bool {
  static var boolean: FieldType {
    FieldType(
      shape: .words(["true", "false"]),
      read: { node, context in
        node.boolean
          ?? context.refuse(
            .badValue, node.location, "expected true or false, found \(node.noun)",
            hint: "YAML 1.2 has no other words for them, such as yes or on")
      },
      write: { value, _ in .scalar("\(value)") })
  }
}

extension FieldType where Value == Ticks {
  static var duration: FieldType {
    FieldType.numberWithUnit(.duration, make: { Ticks(UInt64($0)) }, write: durationText)
  }

  static var positiveDuration: FieldType {
    FieldType.scalar(
      "a duration", example: "25 ms", pattern: QuantityKind.duration.pattern,
      parse: { (text, _) throws(ScalarParseError) -> Ticks in
        let value = try QuantityKind.duration.parse(text)
        guard value > 0 else {
          throw ScalarParseError(
            .outOfRange, "'\(text)' is out of range", hint: "it must be above 0")
        }
        return Ticks(UInt64(value))
      }, write: durationText)
  }

  static var durationOrNever: FieldType {
    .numberWithUnit(
      .duration, or: ("never", .never), make: { Ticks(UInt64($0)) }, write: durationText)
  }
}

extension FieldType where Value == CPUTime {
  static var cpuTime: FieldType {
    FieldType.numberWithUnit(.cpuTime, make: { CPUTime(nanoseconds: UInt64($0)) }) {
      $0.nanoseconds % 1_000 == 0 ? durationText(Ticks($0.microseconds)) : "\($0.nanoseconds) ns"
    }
  }
}

extension FieldType where Value == Int64 {
  /// Accepts a possibly negative duration, and returns microseconds.
  static var signedDuration: FieldType {
    FieldType.numberWithUnit(
      .signedDuration, make: { $0 },
      write: { ($0 < 0 ? "-" : "") + durationText(Ticks($0.magnitude)) })
  }

  /// Accepts a clock drift, and returns parts per billion.
  static var drift: FieldType {
    FieldType.numberWithUnit(
      .drift, make: { $0 },
      write: { ($0 < 0 ? "-" : "") + "\(decimalText($0.magnitude, scale: 3)) ppm" })
  }
}

extension FieldType where Value == Probability {
  static var probability: FieldType {
    FieldType.scalar(
      "a probability", example: "0.5 %",
      pattern: "(\(QuantityKind.probability.pattern))|^[0-9]+ ?/ ?[0-9]+$",
      parse: { (text, _) throws(ScalarParseError) in try Probability(parsing: text) },
      write: \.percentText)
  }
}

extension FieldType where Value == Rate {
  static var rate: FieldType {
    FieldType.scalar(
      "a rate", example: "200/s", pattern: "^\(Decimal.pattern) ?(/|per ).+$",
      parse: { (text, _) throws(ScalarParseError) -> Rate in try Rate(parsing: text) },
      write: \.description)
  }
}

extension FieldType where Value == Int {
  static func integerInRange(_ range: ClosedRange<Int>) -> FieldType {
    .numberWithUnit(
      .integerInRange(Int64(range.lowerBound)...Int64(range.upperBound)), make: { Int($0) },
      write: { "\($0)" })
  }

  /// Accepts a size within a range, and returns bytes.
  static func byteSizeInRange(_ range: ClosedRange<Int64>, _ words: String) -> FieldType {
    var dimension = QuantityKind.size
    dimension.range = range
    dimension.rangeText = words
    return .numberWithUnit(dimension, make: { Int($0) }, write: { formatByteSize(UInt64($0)) })
  }

  /// Accepts a decimal number, and returns millionths.
  static func decimalInMillionths(_ range: ClosedRange<Int64>, _ words: String) -> FieldType {
    .numberWithUnit(
      .decimalInMillionths(range, words), make: { Int($0) },
      write: { decimalText(UInt64($0), scale: 6) })
  }
}

extension FieldType where Value == Int? {
  static var countOrUnlimited: FieldType {
    var count = QuantityKind.integerInRange(1...(1 << 53 - 1))
    count.example = "100"
    return .numberWithUnit(count, or: ("unlimited", nil), make: { Int($0) }) {
      $0.map(String.init) ?? "unlimited"
    }
  }
}

extension FieldType where Value == UInt64 {
  static func uint64InRange(_ range: ClosedRange<Int64>) -> FieldType {
    .numberWithUnit(.integerInRange(range), make: { UInt64($0) }, write: { "\($0)" })
  }

  /// Accepts a positive size, and returns bytes.
  static var memory: FieldType {
    var dimension = QuantityKind.size
    dimension.range = 1...QuantityKind.size.range.upperBound
    dimension.rangeText = "1 B to 8 PiB"
    return .numberWithUnit(dimension, make: { UInt64($0) }, write: formatByteSize)
  }

  /// Accepts a bandwidth, and returns bytes per second, or 0 for `unlimited`.
  static var bandwidth: FieldType {
    .numberWithUnit(.bandwidth, or: ("unlimited", 0), make: { UInt64($0) }) {
      $0 == 0 ? "unlimited" : bandwidthText($0)
    }
  }
}

/// Formats a size without rounding, such as `4 GiB` or `500 B`.
func formatByteSize(_ bytes: UInt64) -> String {
  for (unit, shift) in [("TiB", 40), ("GiB", 30), ("MiB", 20), ("KiB", 10)]
  where bytes > 0 && bytes % (1 << shift) == 0 {
    return "\(bytes >> shift) \(unit)"
  }
  return "\(bytes) B"
}

/// Formats bytes per second without rounding, such as `20 Mbit/s`.
func bandwidthText(_ bytes: UInt64) -> String {
  let units: [(String, UInt64)] = [
    ("Gbit/s", 125_000_000), ("Mbit/s", 125_000), ("kbit/s", 125),
  ]
  for (unit, size) in units where bytes % size == 0 {
    return "\(bytes / size) \(unit)"
  }
  return "\(bytes) B/s"
}

extension FieldType where Value == ClosedRange<UInt64> {
  /// Accepts one number, or an inclusive range such as `2..4`.
  static func numbers(in allowed: ClosedRange<UInt64>) -> FieldType {
    FieldType.scalar(
      "a number or a range", example: "2..4", pattern: "^[0-9]+(\\.\\.[0-9]+)?$",
      parse: { (text, _) throws(ScalarParseError) -> ClosedRange<UInt64> in
        let ends = text.split(separator: "..", omittingEmptySubsequences: false)
          .map(Decimal.wholeNumber)
        guard ends.count <= 2, let first = ends[0], let last = ends[ends.count - 1], first <= last
        else {
          throw ScalarParseError(
            .badValue, "expected a number or a range, found '\(text.prefix(60))'",
            hint: "write '3' or '2..4'; both ends count")
        }
        guard allowed.contains(first), allowed.contains(last) else {
          throw ScalarParseError(
            .outOfRange, "'\(text)' is out of range",
            hint: "from \(allowed.lowerBound) to \(allowed.upperBound)")
        }
        return first...last
      }, write: \.rangeText)
  }
}

extension ClosedRange<UInt64> {
  /// The range as a scenario file writes it: `3` or `2..4`.
  var rangeText: String {
    lowerBound == upperBound ? "\(lowerBound)" : "\(lowerBound)..\(upperBound)"
  }
}

extension FieldType where Value == SeedRange {
  /// Accepts one seed, or an inclusive range such as `1..200`.
  static var seeds: FieldType {
    FieldType.scalar(
      "a seed or a range of seeds", example: "1..200", pattern: "^[0-9]+(\\.\\.[0-9]+)?$",
      parse: { (text, _) throws(ScalarParseError) -> SeedRange in
        let hint = "write one seed or a range, as in '1..200'; both ends count"
        let parts = text.split(separator: "..", omittingEmptySubsequences: false)
        guard parts.count <= 2, parts.allSatisfy({ $0.isDigits || Decimal.wholeNumber($0) != nil })
        else {
          throw ScalarParseError(
            .badValue, "expected seeds, found '\(text.prefix(60))'", hint: hint)
        }
        var seeds: [Seed] = []
        for part in parts {
          guard let number = Decimal.wholeNumber(part), let seed = try? Seed(number) else {
            throw ScalarParseError(
              .outOfRange, "seed \(part.prefix(30)) is too large",
              hint: "the greatest is \(Seed.maximum)")
          }
          seeds.append(seed)
        }
        guard let first = seeds.first, let last = seeds.last, first <= last else {
          throw ScalarParseError(.outOfRange, "the range '\(text.prefix(60))' is empty", hint: hint)
        }
        return SeedRange(first.value, last.value)
      }, write: \.description)
  }
}
