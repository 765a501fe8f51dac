/// An index or a time, as an exact number.
enum Instant {
  /// The usual case, which is small and quick to compare. A negative number has no billionths.
  case fixed(Int64, billionths: Int32)
  indirect case other(Numeral)

  init?(_ text: String) {
    guard let number = Numeral(text) else { return nil }
    self = .other(number)
  }

  /// A number whose digits after the point are in `bytes`.
  init?(whole: Int64, fraction: Range<Int>, in bytes: [UInt8]) {
    guard whole >= 0, fraction.count <= 9,
      var billionths = fraction.isEmpty ? 0 : bytes.decimal(in: fraction)
    else {
      self.init("\(whole).\(String(decoding: bytes[fraction], as: UTF8.self))")
      return
    }
    for _ in fraction.count..<9 { billionths *= 10 }
    self = .fixed(whole, billionths: Int32(billionths))
  }

  /// A date of ISO 8601 in ASCII, as a number that grows with time, in any time zone.
  init?(date: Range<Int>, in bytes: [UInt8]) {
    let zone: Int = bytes.find(in: date.dropFirst(11)) { $0.marks(of: "+") | $0.marks(of: "-") }
    var rest: Range<Int> = date.lowerBound..<zone
    func digits() -> Range<Int> {
      rest = rest.drop { !bytes[$0].isDigit }
      let digits: Range<Int> = rest.prefix { bytes[$0].isDigit }
      rest = digits.upperBound..<zone
      return digits
    }
    func field() -> Int64? {
      var digits: Range<Int> = digits()
      while digits.count > 19, bytes[digits.lowerBound] == UInt8(ascii: "0") {
        digits.removeFirst()
      }
      return bytes.decimal(in: digits).flatMap { $0 <= Int32.max ? $0 : nil }
    }
    guard var year = field(), var month = field(), let day = field(), let hour = field(),
      var minutes = field(), let seconds = field()
    else {
      // The digits of other dates are at least in the order of the dates.
      let all: [UInt8] = bytes[date].filter(\.isDigit)
      self.init(whole: 0, fraction: all.indices, in: all)
      return
    }
    year -= month < 3 ? 1 : 0
    month = (month + 9) % 12
    let days: Int64 = 365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day
    minutes += (days * 24 + hour) * 60 - Self.minutes(ofZone: zone..<date.upperBound, in: bytes)
    self.init(whole: minutes * 60 + seconds, fraction: digits(), in: bytes)
  }

  private static func minutes(ofZone zone: Range<Int>, in bytes: [UInt8]) -> Int64 {
    var offset: Int64 = 0
    var weight: Int64 = 1_000
    for index in zone where bytes[index].isDigit {
      offset += weight * Int64(bytes[index] & 15)
      weight /= 10
    }
    let isWest: Bool = zone.first.map { bytes[$0] } == UInt8(ascii: "-")
    return (isWest ? -1 : 1) * (offset / 100 * 60 + offset % 100)
  }

  func precedes(_ other: Self) -> Bool {
    guard case .fixed(let whole, let part) = self,
      case .fixed(let otherWhole, let otherPart) = other
    else { return numeral.precedes(other.numeral) }
    return (whole, part) < (otherWhole, otherPart)
  }

  private var numeral: Numeral {
    switch self {
    case .other(let number): return number
    case .fixed(let whole, let billionths):
      guard let number = Numeral("\(whole).\("\(1_000_000_000 + billionths)".dropFirst())") else {
        preconditionFailure("digits with a point are a number")
      }
      return number
    }
  }
}

extension EDNReader {
  /// The index or time; nil for `nil` and -1, which Jepsen writes for an unknown one.
  func instant(of datum: Datum) throws(HistoryError) -> Instant? {
    if datum.isNull { return nil }
    if datum.kind == .integer {
      return datum.number == -1 ? nil : .fixed(datum.number, billionths: 0)
    }
    if let (tag, date) = pair(datum, of: .tagged), text(of: tag) == "#inst" {
      return try instant(of: date)
    }
    if datum.hasName, let instant = instant(named: datum) { return instant }
    throw HistoryError(
      code: .clock, range: datum.range, message: "this is not an index or a time",
      hint: "write a number, or a date such as \"2020-01-01T10:00:00Z\"")
  }

  private func instant(named datum: Datum) -> Instant? {
    let content: Range<Int> = datum.content
    if datum.isDecoded {
      let text: String = text(of: datum)
      if datum.kind == .string, text.contains(":") {
        if text.contains(where: { $0.isNumber && !$0.isASCII }) { return nil }
        let ascii: [UInt8] = text.map { $0.asciiValue ?? UInt8(ascii: " ") }
        return Instant(date: ascii.indices, in: ascii)
      }
    } else if datum.kind == .string, bytes.find(":", in: content) < content.upperBound {
      return Instant(date: content, in: bytes)
    } else if case let point = bytes.find(".", in: content),
      let whole = bytes.decimal(in: content.lowerBound..<point)
    {
      let fraction: Range<Int> = (point..<content.upperBound).dropFirst()
      return Instant(whole: whole, fraction: fraction, in: bytes)
    }
    return name(of: datum).flatMap(Instant.init)
  }
}
